/* Where the messages of a run are, for sketches that show them moving. */
import type { TraceEvent } from "../../model/index.ts";
import type { Snapshot } from "../../tools/simulator/index.ts";

export interface Journey {
  readonly send: TraceEvent;
  readonly fate: "in transit" | "delivered" | "lost";
  /** When it was first delivered, or lost. While it is in transit, the present time. */
  readonly untilMs: number;
}

/** Every message so far, in the order of sending. */
export const journeysOf = ({ events, nowMs }: Snapshot): readonly Journey[] => {
  const endsOf = (kind: string) =>
    new Map(events.flatMap((one) => (one.kind === kind ? [[one.cause, one.at] as const] : [])).toReversed());
  const deliveries = endsOf("deliver");
  const losses = endsOf("drop");
  return events.flatMap((send): readonly Journey[] => {
    if (send.kind !== "send") return [];
    const fate = deliveries.has(send.id) ? "delivered" : losses.has(send.id) ? "lost" : "in transit";
    return [{ send, fate, untilMs: deliveries.get(send.id) ?? losses.get(send.id) ?? nowMs }];
  });
};

/** The share of its way that a message has covered. One that is held back or delayed waits at the end. */
export const progressOf = ({ send, fate, untilMs }: Journey, wayMs: number): number =>
  fate === "delivered" ? 1 : Math.min(1, (untilMs - send.at) / wayMs);
