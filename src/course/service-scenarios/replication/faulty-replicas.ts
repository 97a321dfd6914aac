import type { ErasedModule } from "../../../model/index.ts";
import type { Entry } from "../../../service/replication/entry.ts";
import type { ReplicaState } from "../../../service/replication/replica/replica-state.ts";

/** Injects a bug that no rule can express: takes the correct module and returns a faulty one. */
type Fault = (correct: ErasedModule) => ErasedModule;

type Replica = ReplicaState<unknown>;

/**
 * Injects a bug by running `afterwards` after one of the replica's handlers. `afterwards` receives the value that
 * `find` read from the state before the handler ran.
 */
const afterHandler =
  <T>(table: string, name: string, find: (s: Replica) => T, afterwards: (s: Replica, before: T) => void): Fault =>
  (correct) => {
    const handler = correct.upon[table]![name]!;
    return {
      ...correct,
      upon: {
        ...correct.upon,
        [table]: {
          ...correct.upon[table],
          [name]: (state, io, ...args) => {
            const s = state as Replica;
            const before = find(s);
            handler(s, io, ...args);
            afterwards(s, before);
          },
        },
      },
    };
  };

/** Bug: a follower keeps a forwarded request in its pending list after the reply has arrived. */
export const keepsForwarded: Fault = afterHandler(
  "forwards",
  "deliver",
  ({ forwarding }) => new Map(forwarding.pending),
  ({ forwarding }, before) => {
    for (const [id, one] of before) {
      if (forwarding.pending.has(id)) continue;
      forwarding.pending.set(id, one);
      forwarding.bytes += one.bytes;
    }
  },
);

/** Bug: a follower does not subtract the bytes of a forwarded command after the reply has arrived. */
export const keepsForwardedBytes: Fault = afterHandler(
  "forwards",
  "deliver",
  ({ forwarding }) => forwarding.bytes,
  ({ forwarding }, before) => {
    forwarding.bytes = Math.max(forwarding.bytes, before);
  },
);

/** Bug: a replica still counts a command as pending after the log has refused it. */
export const keepsRefusedCommands: Fault = afterHandler(
  "log",
  "refused",
  ({ commands }) => commands,
  (s, before) => {
    s.commands = before;
  },
);

/** Bug: a replica that restores a snapshot takes its time for 5 ms later than it is. */
export const restoresTimeAhead: Fault = afterHandler(
  "machine",
  "restored",
  () => null,
  (s) => {
    s.committedMs += 5;
  },
);

/** A state machine host that replaces the id offset of each epoch. */
export const withIdOffset =
  (offsetOf: (drawn: number) => number): Fault =>
  (correct) => {
    const request = correct.upon["request"]!;
    const changed = (entry: Entry): Entry =>
      entry.kind === "epoch" ? { ...entry, idOffset: offsetOf(entry.idOffset) } : entry;
    return {
      ...correct,
      upon: {
        ...correct.upon,
        request: {
          ...request,
          apply: (s, io, index, entry) => request["apply"]!(s, io, index, changed(entry as Entry)),
        },
      },
    };
  };
