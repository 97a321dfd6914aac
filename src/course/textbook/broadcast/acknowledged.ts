import type { NodeId } from "../../../model/index.ts";
import type { Relayed } from "./reliable/eager-reliable-broadcast.ts";

/** A pending message and the processes that relayed it, and so have it. */
export interface Acknowledged<M> {
  readonly relayed: Relayed<M>;
  readonly by: NodeId[];
  delivered: boolean;
}

/**
 * Records that a process relayed a message. Returns true if the message is new: the caller must then relay it before
 * delivering it.
 */
export const acknowledge = <M>(pending: Acknowledged<M>[], from: NodeId, relayed: Relayed<M>): boolean => {
  const known = pending.find(
    ({ relayed: { origin, sequence } }) => origin === relayed.origin && sequence === relayed.sequence,
  );
  if (known === undefined) pending.push({ relayed, by: [from], delivered: false });
  else if (!known.by.includes(from)) known.by.push(from);
  return known === undefined;
};

/** Marks the messages that have become deliverable, and returns them. */
export const takeReady = <M>(
  pending: readonly Acknowledged<M>[],
  canDeliver: (by: readonly NodeId[]) => boolean,
): readonly Relayed<M>[] =>
  pending.flatMap((message) => {
    if (message.delivered || !canDeliver(message.by)) return [];
    message.delivered = true;
    return [message.relayed];
  });
