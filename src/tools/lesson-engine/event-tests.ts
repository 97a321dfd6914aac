/*
 * Predicates on events that several lessons use.
 */
import type { NodeId, TraceEvent } from "../../model/index.ts";
import { fits, type MessagePattern } from "./moves.ts";

/** Whether an event is the arrival of a message that matches the pattern. */
export const isArrivalOf =
  (pattern: MessagePattern) =>
  ({ kind, data }: TraceEvent): boolean =>
    kind === "deliver" && fits(pattern, data);

export const isTraitor = (node: NodeId | undefined, events: readonly TraceEvent[]): boolean =>
  events.some((event) => event.name === "byzantine begin" && event.node === node);

/**
 * Whether the next event after `before` is part of a restart: a process has recovered and is reading its log, and no
 * message has arrived since.
 */
export const isReplay = (before: readonly TraceEvent[]): boolean =>
  before.findLast(({ kind }) => kind === "deliver" || kind === "recover")?.kind === "recover";
