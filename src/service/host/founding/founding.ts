import type { NodeId } from "../../../model/index.ts";

/*
 * *Founding* is the first start of a cluster. A cluster may start out empty only if no voter has data of that cluster.
 * A replica with a new data directory therefore waits until it has reached every voter in its configuration file. If
 * all have new directories, the voter with the lowest id founds the cluster: it records the directory of each voter.
 * The others copy that record from any replica that has it, so a crash at any moment does no harm.
 *
 * A replica whose directory is not in the record never votes, because it has lost its disk. A majority of such replicas
 * would serve an empty store while a survivor still has the data.
 */

/** What a founded cluster knows of its voters. Plain data: it goes to disk and over wires. */
export interface FoundingRecord {
  /** The replica that founded the cluster. Only this one may add the directory of a voter that was missing. */
  readonly founder: NodeId;
  readonly voters: readonly NodeId[];
  /** The data directory of each voter; without those that were missing and have not joined yet. */
  readonly directories: ReadonlyMap<NodeId, string>;
}

/** What a replica reports about its data directory when it connects. */
export type DirectoryState =
  /** It has never voted. `founds`: an operator chose this replica to found the cluster. */
  | { readonly kind: "new"; readonly founds: boolean }
  | ({ readonly kind: "founded" } & FoundingRecord)
  /** It has data but no founding record, as a replica that joined later does. */
  | { readonly kind: "unrecorded" };

/** A voter with an open connection. */
export interface ReachedVoter {
  readonly directory: string;
  readonly state: DirectoryState;
}

/** What a replica with a new directory knows. */
export interface FoundingView {
  readonly self: NodeId;
  readonly directory: string;
  /** The voters in this replica's configuration file. */
  readonly voters: readonly NodeId[];
  readonly reached: ReadonlyMap<NodeId, ReachedVoter>;
  /** An operator chose this replica to found the cluster. */
  readonly founds: boolean;
  /** The missing voters had time to respond. Only relevant with `founds`. */
  readonly hasWaited: boolean;
}

/** What a replica with a new directory does next. */
export type FoundingStep =
  | { readonly kind: "wait"; readonly missing: readonly NodeId[] }
  /** Store this record, then vote. */
  | { readonly kind: "founded"; readonly record: FoundingRecord }
  /** `peer` knows this voter with another directory, or founded the cluster without this replica. */
  | { readonly kind: "refused"; readonly peer: NodeId; readonly why: "other directory" | "no voter" };

const refusalIn = ({ self, directory, reached }: FoundingView): FoundingStep | null => {
  for (const [peer, { state }] of reached) {
    if (state.kind !== "founded") continue;
    if (!state.voters.includes(self)) return { kind: "refused", peer, why: "no voter" };
    if ((state.directories.get(self) ?? directory) !== directory)
      return { kind: "refused", peer, why: "other directory" };
  }
  return null;
};

/** Which of the replicas with new directories founds the cluster: an operator's choice first, then the lowest id. */
const founderOf = ({ self, reached, founds }: FoundingView): NodeId => {
  const candidates = [{ id: self, founds }];
  for (const [id, { state }] of reached) if (state.kind === "new") candidates.push({ id, founds: state.founds });
  const chosen = candidates.filter((candidate) => candidate.founds);
  return Math.min(...(chosen.length > 0 ? chosen : candidates).map(({ id }) => id));
};

/** The next step of a replica with a new directory. */
export const nextFoundingStep = (view: FoundingView): FoundingStep => {
  const { self, directory, voters, reached, founds, hasWaited } = view;
  const refusal = refusalIn(view);
  if (refusal !== null) return refusal;
  const founded = [...reached.values()].flatMap(({ state }) => (state.kind === "founded" ? [state] : []));
  const named = founded.find(({ directories }) => directories.has(self));
  if (named !== undefined) {
    const { kind: _kind, ...record } = named;
    return { kind: "founded", record };
  }
  if (founded.length > 0) return { kind: "wait", missing: [founded[0]!.founder] };
  // Voters without data must not be a majority while another one has data: they would serve an empty store.
  const withData = voters.filter((voter) => reached.get(voter)?.state.kind === "unrecorded");
  if (withData.length > 0 && 2 * withData.length < voters.length) return { kind: "wait", missing: withData };
  const missing = voters.filter((voter) => voter !== self && !reached.has(voter));
  if (missing.length > 0 && !(founds && hasWaited)) return { kind: "wait", missing };
  const founder = founderOf(view);
  if (founder !== self) return { kind: "wait", missing: [founder] };
  const directories = new Map([[self, directory]]);
  for (const [voter, { directory: other }] of reached) if (voters.includes(voter)) directories.set(voter, other);
  return { kind: "founded", record: { founder, voters, directories } };
};

/** Whether the founder adds the directory of a voter that was missing when the cluster was founded. */
export const admitsLateVoter = (record: FoundingRecord, self: NodeId, peer: NodeId, state: DirectoryState): boolean =>
  record.founder === self && state.kind === "new" && record.voters.includes(peer) && !record.directories.has(peer);

/** The start of the id of a data directory that was restored from a snapshot file. */
export const restoredPrefix = "restore-";
