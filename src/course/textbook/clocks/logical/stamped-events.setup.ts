import type { EventId, NodeId, TraceEvent } from "../../../../model/index.ts";

/** An event as a clock stamped it. */
export interface Stamped<Stamp> {
  readonly id: EventId;
  readonly node: NodeId;
  readonly text: string;
  /** For a send or a receipt. */
  readonly message?: string;
  readonly stamp: Stamp;
  /** For a receipt, the stamp in the message. */
  readonly carried?: Stamp;
}

/** The stamped events among these events of a trace. */
export const stampedOf = <Stamp>(events: readonly TraceEvent[]): readonly Stamped<Stamp>[] =>
  events.flatMap(({ kind, name, data, id, node = 0 }): readonly Stamped<Stamp>[] => {
    if (kind !== "answer") return [];
    if (name === "local") {
      const [text, stamp] = data as [string, Stamp];
      return [{ id, node, text, stamp }];
    }
    const [, message, stamp, carried] = data as [NodeId, string, Stamp, Stamp];
    return name === "sent"
      ? [{ id, node, text: `send ${message}`, message, stamp }]
      : [{ id, node, text: `receive ${message}`, message, stamp, carried }];
  });

/** The people of the lessons' stories, by process. */
export const people: readonly string[] = ["Alice", "Bob", "Carol"];
