import type { NodeId } from "../../../model/index.ts";
import type { PropertyEvent } from "../../../tools/checkers/properties/property.ts";

/*
 * Tracks the votes that bind correct replicas, for invariants that watch a port of links. A vote binds its sender from
 * the moment it is sent. A crash of the sender cancels the vote, because the message may still have been waiting for a
 * disk write. But once another replica has received the vote, it binds forever.
 */

/** A vote of a correct replica, and the event that first sent it. */
export interface Cast<Vote> {
  readonly node: NodeId;
  readonly key: string;
  readonly vote: Vote;
  readonly event: number;
}

/** By replica, then by the key of the vote. */
export type VoteLedger<Vote> = Map<
  NodeId,
  Map<string, { readonly cast: Cast<Vote>; fate: "sent" | "in doubt" | "arrived" }>
>;

/** The votes in a message of `sender`, each with a key that identifies it. The message may be malformed. */
export type VotesIn<Vote> = (message: unknown, sender: NodeId) => readonly (readonly [key: string, vote: Vote])[];

const none: readonly never[] = [];

export const isBinding = (ledger: VoteLedger<unknown>, { node, key }: Cast<unknown>): boolean =>
  ledger.get(node)!.get(key)!.fate !== "in doubt";

/** The votes that bind a replica. */
export const bindingVotes = <Vote>(ledger: VoteLedger<Vote>, node: NodeId): readonly Cast<Vote>[] =>
  [...(ledger.get(node)?.values() ?? none)].flatMap(({ cast, fate }) => (fate === "in doubt" ? [] : cast));

/** Records an event of the links. Returns the votes that the event has made binding. */
export const recordVotes = <Vote>(
  ledger: VoteLedger<Vote>,
  { kind, node, args, event }: PropertyEvent,
  votesIn: VotesIn<Vote>,
): readonly Cast<Vote>[] => {
  if (kind === "crash")
    for (const entry of ledger.get(node)?.values() ?? none) if (entry.fate === "sent") entry.fate = "in doubt";
  if (kind !== "request" && kind !== "indication") return none;
  const sender = kind === "request" ? node : (args[0] as NodeId);
  if (kind === "request" && !ledger.has(node)) ledger.set(node, new Map());
  const entries = ledger.get(sender);
  if (entries === undefined) return none;
  const fresh: Cast<Vote>[] = [];
  for (const [key, vote] of votesIn(args[1], sender)) {
    if (kind === "request" && !entries.has(key))
      entries.set(key, { cast: { node, key, vote, event }, fate: "in doubt" });
    const entry = entries.get(key);
    if (entry === undefined) continue;
    if (entry.fate === "in doubt") fresh.push(entry.cast);
    if (entry.fate !== "arrived") entry.fate = kind === "request" ? "sent" : "arrived";
  }
  return fresh;
};
