import type { NodeId } from "../../../../model/index.ts";
import type { HostState } from "../../../../service/replication/apply/host-options.ts";
import { type KeyValueState, storeHash } from "../../../../service/store/kv/key-value-state.ts";
import { type AnyProperty, property } from "../../../../tools/checkers/index.ts";

/** An observation of a client while the cluster may be restored. */
export type Observation =
  | { readonly kind: "lock"; readonly lease: number; readonly token: number }
  /**
   * `stored` is the value that the same transaction read back. Null if the answer belongs to another kind of command.
   */
  | { readonly kind: "write"; readonly value: string; readonly stored: string | null }
  | { readonly kind: "fenced write"; readonly isApplied: boolean }
  | { readonly kind: "changes"; readonly watch: number; readonly until: number }
  | { readonly kind: "watch ended"; readonly why: string };

type Timed<Kind = Observation["kind"]> = Extract<Observation, { kind: Kind }> & {
  readonly node: NodeId;
  readonly startMs: number;
  readonly endMs: number;
};

interface Recording {
  readonly beganMs: Map<NodeId, number>;
  readonly seen: Timed[];
  restoredAtUs: number;
}

/**
 * Returns the text of a violation, null if the observation is correct, or undefined if the check does not apply to it.
 */
type Check = (observation: Timed, before: Recording) => string | null | undefined;

const guarantee = (id: string, name: string, text: string, check: Check): AnyProperty =>
  property<Recording>({
    id,
    name,
    kind: "safety",
    text,
    init: () => ({ beganMs: new Map(), seen: [], restoredAtUs: Number.MAX_SAFE_INTEGER }),
    on(s, { name: what, node, at, args, event }, report) {
      if (what === "markRestored") s.restoredAtUs = args[1] as number;
      if (what === "begins") s.beganMs.set(node, at);
      if (what !== "saw") return;
      const observation = { ...(args[0] as Observation), node, startMs: s.beganMs.get(node) ?? at, endMs: at };
      const clause = check(observation, s);
      s.seen.push(observation);
      if (clause !== undefined) report.premise();
      if (typeof clause === "string") report.violated(clause, event);
    },
  });

const locksIn = ({ seen }: Recording): readonly Timed<"lock">[] => seen.filter((one) => one.kind === "lock");

const ownAnswer: Check = (write) => {
  if (write.kind !== "write") return undefined;
  return write.stored === write.value ? null : `the write of "${write.value}" gets the answer to another command`;
};

const newLease: Check = (lock, before) => {
  if (lock.kind !== "lock") return undefined;
  return locksIn(before).some(({ lease }) => lease === lock.lease) ? `lease ${lock.lease} is granted twice` : null;
};

const greaterToken: Check = (lock, before) => {
  if (lock.kind !== "lock") return undefined;
  const earlier = locksIn(before).find(({ endMs, token }) => endMs < lock.startMs && token >= lock.token);
  return earlier === undefined ? null : `token ${lock.token} is given out after token ${earlier.token}`;
};

const oldHolderRefused: Check = (write, before) => {
  if (write.kind !== "fenced write") return undefined;
  const { endMs, token } = locksIn(before).findLast(({ node }) => node === write.node)!;
  const restoredMs = before.restoredAtUs / 1_000;
  if (endMs >= restoredMs || write.startMs <= restoredMs) return undefined;
  return write.isApplied ? `a write under token ${token}, from before the restore, is applied` : null;
};

const oldWatchEnds: Check = (news, { seen, restoredAtUs }) => {
  if (news.kind === "watch ended") return news.why === "compacted" ? null : `a watch ends with "${news.why}"`;
  if (news.kind !== "changes") return undefined;
  // A simulated restore raises the revision to `restoredAtUs`, so any lower revision is from before the restore.
  const isOld = seen.some(
    (one) => one.kind === "changes" && one.node === news.node && one.watch === news.watch && one.until < restoredAtUs,
  );
  return isOld && news.until >= restoredAtUs
    ? `a watch from before the restore goes on to revision ${news.until}`
    : null;
};

/** The guarantees for clients that keep running through a restore. */
export const restoreProperties = (): readonly AnyProperty[] => [
  guarantee("RESTORE1", "No shared session", "An acknowledged write was applied.", ownAnswer),
  guarantee("RESTORE2", "Unique leases", "No id of a lease is given out twice.", newLease),
  guarantee("RESTORE3", "Increasing tokens", "A new token exceeds all earlier ones, lost ones too.", greaterToken),
  guarantee("RESTORE4", "Fencing", "A holder from before the restore cannot write after it.", oldHolderRefused),
  guarantee("RESTORE5", "Watches end", "A watch from before the restore ends as compacted.", oldWatchEnds),
];

/** A restored log reuses its indexes, so states are compared only within an epoch. */
export const sameStateInEpoch = (): AnyProperty =>
  property<Map<string, number>>({
    id: "RESTORE7",
    name: "Same state",
    kind: "safety",
    text: "Replicas have the same state at the same index of an epoch.",
    init: () => new Map(),
    on: () => undefined,
    inspect(hashes, look, report) {
      if (look.node === undefined) return;
      const host = look.state(look.node, "replica.machine") as HostState<KeyValueState, unknown, unknown> | undefined;
      if (host?.timeline == null || host.applying !== undefined) return;
      const place = `${host.timeline.floor} ${host.timeline.idOffset} ${host.index}`;
      if (hashes.has(`${look.node} ${place}`)) return;
      const hash = storeHash(host.data);
      hashes.set(`${look.node} ${place}`, hash);
      const first = hashes.get(place);
      if (first === undefined) return void hashes.set(place, hash);
      report.premise();
      if (first !== hash)
        report.violated(`process ${look.node} has a different state after index ${host.index}`, look.event);
    },
  });
