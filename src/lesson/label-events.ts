import type { Trace, TraceEvent } from "../model/index.ts";
import { hueOf } from "../simulate/index.ts";
import { eventText, LABEL_WIDTH, messageText, viewOf } from "../trace/index.ts";
import type { EventLabel, MessageLabel, Picture } from "./lesson.ts";

/** The labels of one run. Null leaves an event out. */
export interface Labeller {
  message(send: TraceEvent): MessageLabel | null;
  event(event: TraceEvent): EventLabel | null;
}

/** The label of a crash, restart, join or leave. A lesson's picture cannot hide these events. */
const lifeLabel = ({ kind, name, at }: TraceEvent): EventLabel | null => {
  if (kind === "crash") return { text: name === "leaves" ? "leaves" : "crashes", tone: "plain", stamp: "✕" };
  if (kind === "recover") return { text: "restarts", tone: "plain" };
  return kind === "boot" && at > 0 ? { text: "starts", tone: "plain" } : null;
};

/**
 * Labels a run as the lesson's picture says. Where the picture defines no labels, those of the scenario's diagrams are
 * used.
 */
export const labellerOf = (picture: Picture, trace: Trace): Labeller => {
  const { header, events } = trace;
  const view = viewOf(trace);
  const usualEvent = (event: TraceEvent): EventLabel | null =>
    event.kind === "call" || event.kind === "answer" || event.kind === "timer"
      ? { text: eventText(event, view, LABEL_WIDTH), tone: hueOf(event.node! + 1) }
      : null;
  const before = (event: TraceEvent): readonly TraceEvent[] => events.slice(0, events.indexOf(event));
  const after = (event: TraceEvent): readonly TraceEvent[] => events.slice(events.indexOf(event) + 1);
  return {
    message: (send) =>
      picture.message === undefined
        ? { text: messageText(send.data, LABEL_WIDTH, { ...header, wall: send.wall }), tone: hueOf(send.node! + 1) }
        : picture.message(send, before(send)),
    event: (event) =>
      (picture.event === undefined ? usualEvent(event) : picture.event(event, before(event), after(event))) ??
      lifeLabel(event),
  };
};
