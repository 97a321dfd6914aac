import type { NodeId, TraceEvent } from "../../model/index.ts";
import { type Cell, hueOf, type Snapshot } from "../simulator/index.ts";
import { LABEL_WIDTH, messageText, type TraceView } from "../trace/index.ts";
import { textWithoutRole } from "../trace/view/event-text.ts";
import { isTraitor } from "./event-tests.ts";
import type { EventLabel, MessageLabel, Picture } from "./picture.ts";

export type LaneLabel = EventLabel & { readonly lane: number };

export type LinkLabel = MessageLabel & { readonly from: number; readonly to: number };

/** The labels of one run. Null leaves an event out. */
export interface Labeller {
  message(send: TraceEvent, before: readonly TraceEvent[]): LinkLabel | null;
  event(event: TraceEvent, before: readonly TraceEvent[], after: readonly TraceEvent[]): LaneLabel | null;
}

/** The label of a crash, restart, join or leave. A lesson's picture cannot hide these events. */
const lifeLabel = ({ kind, name, at }: TraceEvent): EventLabel | null => {
  if (kind === "crash") return { text: name === "leaves" ? "leaves" : "crashes", tone: "plain", stamp: "✕" };
  if (kind === "recover") return { text: "restarts", tone: "plain" };
  return kind === "boot" && at > 0 ? { text: "starts", tone: "plain" } : null;
};

/** The first lane of a process. */
export const laneOf = ({ processes }: Picture, node: NodeId): number => processes?.indexOf(node) ?? node;

export const processOf = ({ processes }: Picture, lane: number): NodeId => processes?.[lane] ?? lane;

/** `request acquire()` is `acquire()` in a lesson, whose students don't know the kinds of events. */
const usualLabel = (event: TraceEvent, view: TraceView): EventLabel | null =>
  ["call", "answer", "timer", "note"].includes(event.kind)
    ? { text: textWithoutRole(event, view), tone: hueOf(event.node! + 1) }
    : null;

/**
 * Labels a run as the lesson's picture says. Where the picture defines no labels, those of the scenario's diagrams are
 * used. A message that starts and ends on the same lane gets none.
 */
export const labellerOf = (picture: Picture, view: TraceView): Labeller => ({
  message: (send, before) => {
    const label: MessageLabel | null =
      picture.message === undefined
        ? {
            text: messageText(send.data, LABEL_WIDTH, { ...view.header, wall: send.wall }),
            tone: hueOf(send.node! + 1),
          }
        : picture.message(send, before);
    if (label === null) return null;
    const { text, tone, from = laneOf(picture, send.node!), to = laneOf(picture, send.peer!) } = label;
    return from === to ? null : { text, tone, from, to, ...(label.isReply && { isReply: true }) };
  },
  event: (event, before, after) => {
    const own = picture.event === undefined ? usualLabel(event, view) : picture.event(event, before, after);
    const label = own ?? lifeLabel(event);
    return label && { ...label, lane: label.lane ?? laneOf(picture, event.node ?? 0) };
  },
});

export type Role = Cell & { readonly isDown?: true };

/** What stands under the name of a lane. `faults` are the snapshot's events, or just its crashes and faults. */
export const roleOf = (
  picture: Picture,
  lane: number,
  snapshot: Snapshot,
  faults: readonly TraceEvent[] = snapshot.events,
): Role | null => {
  const node = processOf(picture, lane);
  if (node < snapshot.names.length && !snapshot.isUp(node)) {
    const crash = faults.findLast((event) => event.kind === "crash" && event.node === node);
    return { text: crash === undefined ? "not started" : crash.name === "leaves" ? "has left" : "down", isDown: true };
  }
  return picture.role?.(lane, snapshot) ?? (isTraitor(node, faults) ? { text: "traitor", tone: "bad" } : null);
};
