import { setTimeout as sleep } from "node:timers/promises";
import type { EtcdResult } from "../../../../store/etcd/etcd-types.ts";
import { type Backend, probe } from "../backend/backend.ts";
import type { Call } from "../call.ts";
import { countOf } from "../schema/integers.ts";
import type { Encodable } from "../schema/message-types.ts";
import type { Service } from "../service.ts";
import { accepted, etcdStatus, noLeader, ownStatus, sourceChanged } from "../statuses.ts";
import { etcdVersion } from "../version.ts";
import { alarm, alarmsOf } from "./alarms.ts";
import { currentMembers, memberWithId, operate } from "./operator-calls.ts";
import { snapshot } from "./snapshot.ts";

const badTransferee = etcdStatus("failedPrecondition", "bad leader transferee");
/**
 * How long `Defragment` waits, which is below etcdctl's default timeout of 5 s. Unfinished work continues after the
 * answer.
 */
const defragmentMsMax = 3_000;
const noDowngrade = ownStatus(
  "unimplemented",
  "etcd's versions do not apply: during an upgrade, restart a replica with its earlier release of quorate",
);

const statusResponseOf = ({ replica, options }: Backend): Encodable<"StatusResponse"> => {
  const status = options.status();
  const { leader, stateSize, configuration } = status;
  const { member } = options.configuration;
  // Never report 0: etcdctl divides by the size, since etcd's database file is never empty.
  const bytes = Math.max(1, stateSize?.bytes ?? 0);
  return {
    header: replica.header(replica.currentRevision()),
    version: etcdVersion.server,
    storageVersion: etcdVersion.storage,
    // Report the same number for both sizes. Tools compare `dbSize` with the quota, and defragment if it exceeds
    // `dbSizeInUse`.
    dbSize: bytes,
    dbSizeInUse: bytes,
    dbSizeQuota: stateSize?.bytesMax,
    leader: leader === null ? 0 : replica.memberIdOf(leader),
    raftIndex: status.commit,
    raftTerm: status.term,
    raftAppliedIndex: status.applied,
    isLearner: configuration.learners.includes(member),
    errors: [
      ...(leader === null ? [noLeader.message] : []),
      ...alarmsOf(status).map((name) => `memberID:${replica.memberIdOf(member)} alarm:${name}`),
    ],
    downgradeInfo: {},
  };
};

/**
 * Delays a status until this replica has caught up. While a replica replays its log, its revision is lower than before
 * its restart, and clients choose the revision to compact by that number. Without a leader, the wait ends anyway,
 * because operators need the status most during an outage. The status then lists "no leader" as an error.
 */
const caughtUpOrLeaderless = (backend: Backend, call: Call): Promise<void> =>
  new Promise((resolve, reject) => {
    call.onEnd(backend.replica.onLeaderless(resolve));
    backend.readyFor(call).then(resolve, reject);
  });

/**
 * The hash of this replica's own keys. It is computed in several steps, and the last part of the result contains it.
 */
const hashOf = async (backend: Backend, revision: number, call: Call): Promise<EtcdResult & { kind: "hash" }> => {
  await backend.readyFor(call);
  // During a standstill the query would go to the leader, whose hash would be mistaken for this replica's.
  if (backend.replica.standsStill) throw sourceChanged;
  let last!: EtcdResult;
  await backend.queryParts({ dialect: "etcd", kind: "hash", revision }, "serializable", call, (part) => {
    last = part;
  });
  return accepted("hash", last);
};

export const maintenanceService = (backend: Backend): Service => ({
  async Status(_request, call) {
    await caughtUpOrLeaderless(backend, call);
    return statusResponseOf(backend);
  },
  Alarm: alarm(backend),
  async Hash(_request, call) {
    const { revision, hash } = await hashOf(backend, 0, call);
    return { header: backend.replica.header(revision), hash };
  },
  async HashKV(request, call) {
    const { revision, hash, compacted, hashedRevision } = await hashOf(backend, countOf(request.revision), call);
    return {
      header: backend.replica.header(revision),
      hash,
      compact_revision: compacted,
      hash_revision: hashedRevision,
    };
  },
  Snapshot: snapshot(backend),
  async MoveLeader({ targetID }, call) {
    const configuration = await currentMembers(backend, call);
    const to = memberWithId(backend, configuration, targetID);
    if (to === undefined || !configuration.voters.includes(to)) throw badTransferee;
    if (backend.options.status().leader !== to) await operate(backend, call, (client) => client.transferLeadership(to));
    return {};
  },
  async Defragment(_request, call) {
    const untilMs = performance.now() + defragmentMsMax;
    // First catch up, since this replica may not have applied the last compaction yet. Without a leader, it frees what
    // it can.
    if (backend.replica.hasLeader)
      await Promise.race([backend.query(probe, "linearizable", call).catch(() => null), sleep(defragmentMsMax / 3)]);
    await backend.options.freeSpace(untilMs - performance.now());
    return { header: backend.replica.header(backend.replica.currentRevision()) };
  },
  Downgrade: () => Promise.reject(noDowngrade),
});
