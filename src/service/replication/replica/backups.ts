import type { Principal } from "../access-control.ts";
import type { Consistency } from "../service-messages.ts";
import { isPending } from "../timeline.ts";
import type { Replica, ReplicaIO } from "./replica-options.ts";
import { standsStill } from "./standstill.ts";

const begin = (s: Replica, io: ReplicaIO, id: number, principal: Principal | undefined): void => {
  // Refuse a state that would look like a valid backup but is out of date: the state of a replica that has had no
  // leader since its start, and so has not replayed its log; the state during a standstill; and the state before a
  // declared restore has taken effect.
  if (s.applied === 0 || s.leaderChanges === 0 || standsStill(s) || isPending(s.restore, s.timeline))
    io.up.backedUp!(id, { kind: "refused", why: "not ready" });
  else io.machine.beginBackup!(id, principal);
};

/** A linearizable backup first waits for a read index, as a query does. */
const beginBackup = (s: Replica, io: ReplicaIO, id: number, consistency: Consistency, principal?: Principal): void => {
  if (consistency === "serializable" || standsStill(s)) return begin(s, io, id, principal);
  s.backupReads ??= new Map();
  s.backupReads.set(++s.lastId, { id, ...(principal !== undefined && { principal }) });
  io.log.read(s.lastId);
};

/** Handles the log's answer to a request for a read index. Does nothing unless a backup waits for that answer. */
export const onBackupRead = (s: Replica, io: ReplicaIO, read: number, isConfirmed: boolean): void => {
  const backup = s.backupReads?.get(read);
  if (backup === undefined) return;
  const { id, principal } = backup;
  s.backupReads!.delete(read);
  if (isConfirmed) begin(s, io, id, principal);
  else io.up.backedUp!(id, { kind: "refused", why: "not ready" });
};

const endBackup = (s: Replica, io: ReplicaIO, id: number): void => {
  for (const [read, waiting] of s.backupReads ?? []) if (waiting.id === id) s.backupReads!.delete(read);
  io.machine.endBackup!(id);
};

const continueBackup = (_s: Replica, io: ReplicaIO, id: number): void => io.machine.continueBackup!(id);

export const backupRequests: {
  readonly beginBackup: typeof beginBackup;
  readonly continueBackup: typeof continueBackup;
  readonly endBackup: typeof endBackup;
} = { beginBackup, continueBackup, endBackup };
