import type { Message, NodeId } from "../../../model/index.ts";

/** Bounds the messages that are remembered for one receiver. */
const messagesMax = 4_096;
/** Bounds the kinds that are remembered, in case the shapes of messages vary with their data. */
const kindsMax = 64;

/** The messages of a run so far, for attacks to choose from. */
export class Traffic {
  readonly kinds: number[] = [];
  lastKind = 0;
  lastReceiver = 0;
  /** The messages sent to each node, in order. Null replaces a message that was lost or has already been duplicated. */
  readonly #inboxes: readonly (Message | null)[][];

  constructor(nodes: number) {
    this.#inboxes = Array.from({ length: nodes }, () => []);
  }

  add(message: Message, kind: number, arrivesOnce: boolean): void {
    this.lastKind = kind;
    this.lastReceiver = message.to;
    if (this.kinds.length < kindsMax && !this.kinds.includes(kind)) this.kinds.push(kind);
    const inbox = this.#inboxes[message.to]!;
    if (inbox.length < messagesMax) inbox.push(arrivesOnce ? message : null);
  }

  /** The number of messages recorded for a node, which is also the position of the next message in its inbox. */
  countTo(node: NodeId): number {
    return this.#inboxes[node]!.length;
  }

  /**
   * Returns the messages in a range of a node's inbox that may be delivered again, and marks them as duplicated. The
   * simulated network delivers no message more than twice.
   */
  takeCopies(node: NodeId, position: number, count: number): readonly Message[] {
    const inbox = this.#inboxes[node]!;
    const copies = inbox.slice(position, position + count).filter((message) => message !== null);
    inbox.fill(null, position, position + count);
    return copies;
  }
}
