import type { ErasedModule } from "../../model/index.ts";
import type { Entry } from "../entry.ts";
import type { ReplicaState } from "../replica/replica-state.ts";

/** A known bug that is not a changed rule: takes the correct module and returns a faulty one. */
type Fault = (correct: ErasedModule) => ErasedModule;

type Replica = ReplicaState<unknown>;

/** A fault applied after a handler. `find` records a value before the handler runs. */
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

/** Forwarded requests that are answered stay pending at the follower. */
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

/** The bytes of forwarded commands stay counted when they are answered. */
export const keepsForwardedBytes: Fault = afterHandler(
  "forwards",
  "deliver",
  ({ forwarding }) => forwarding.bytes,
  ({ forwarding }, before) => {
    forwarding.bytes = Math.max(forwarding.bytes, before);
  },
);

/** Commands that the log refused stay counted. */
export const keepsRefusedCommands: Fault = afterHandler(
  "log",
  "refused",
  ({ commands }) => commands,
  (s, before) => {
    s.commands = before;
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
        request: {
          ...request,
          apply: (s, io, index, entry) => request["apply"]!(s, io, index, changed(entry as Entry)),
        },
      },
    };
  };
