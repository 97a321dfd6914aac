import type { NodeId } from "../../model/index.ts";
import { outcomes, type Scene } from "../../tools/trace/scene/scene.ts";

/** A moment at each process. Together they are a global state, if the cut is consistent. */
export type Cut = ReadonlyMap<NodeId, number>;

/** The messages that cross a cut, as rows. */
export interface Crossing {
  /**
   * Messages that are received before the cut, but sent after it. If there is any, the cut is not a state that the
   * system could be in.
   */
  readonly orphans: ReadonlySet<number>;
  /** Sent before the cut and not yet received: the state of the channels. */
  readonly inTransit: number;
}

/** The same moment everywhere. */
export const straightCut = ({ processes }: Scene, at: number): Cut => new Map(processes.map((_, node) => [node, at]));

/** Classifies the messages that cross a cut. */
export const crossingOf = ({ messages }: Scene, cut: Cut): Crossing => {
  const orphans = new Set<number>();
  let inTransit = 0;
  for (let row = 0; row < messages.count; row++) {
    const isSent = messages.sentAt[row]! <= (cut.get(messages.from[row]!) ?? Number.POSITIVE_INFINITY);
    const isReceived =
      messages.outcome[row] === outcomes.delivered &&
      messages.endsAt[row]! <= (cut.get(messages.to[row]!) ?? Number.POSITIVE_INFINITY);
    if (isReceived && !isSent) orphans.add(row);
    if (isSent && !isReceived && messages.outcome[row] !== outcomes.dropped) inTransit++;
  }
  return { orphans, inTransit };
};
