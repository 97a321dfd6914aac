import type { CounterInput, SetInput } from "../specifications/collection-operations.ts";
import { counter } from "../specifications/counter.ts";
import { type LockInput, lock } from "../specifications/lock.ts";
import { set } from "../specifications/set.ts";
import { type HistoryModel, InitialValueError, type Translate } from "./history-model.ts";
import type { RecordedCall } from "./recorded-call.ts";
import { initialList, succeeded } from "./register-models.ts";

type SetResult = boolean | readonly (string | number)[];

const changeSet =
  (kind: "add" | "remove" | "contains"): Translate<SetInput<string | number>, SetResult> =>
  (call) => ({ input: { kind, value: call.scalar() }, output: call.agreed });

export const setModel: HistoryModel<unknown, SetInput<string | number>, SetResult> = {
  name: "set",
  text: "a set: add, remove, contains, read",
  functions: {
    add: changeSet("add"),
    remove: changeSet("remove"),
    contains: changeSet("contains"),
    read: (call) => ({ input: { kind: "read" }, output: call.list() }),
  },
  specification: (initial) => set(initialList("set", initial)) as never,
};

/** An eventually consistent grow-only set. */
export const gSetModel: HistoryModel<unknown, SetInput<string | number>, SetResult> = {
  ...setModel,
  name: "g-set",
  text: "a set of replicas that converge: add, read",
  usual: "final-interval",
};

/** Broadcast, checked as an eventually consistent set of messages. */
export const broadcastModel: HistoryModel<unknown, SetInput<string | number>, SetResult> = {
  ...gSetModel,
  name: "broadcast",
  text: "messages that reach every replica: broadcast, read",
  functions: { ...setModel.functions, broadcast: changeSet("add") },
};

/**
 * The lock owner that an operation acts for: its argument if it has one, and otherwise its client. An unnamed client is
 * identified by its Jepsen thread if possible, because its process number changes after a crash.
 */
const ownerOf = (call: RecordedCall): string | number =>
  call.argument === null ? (call.client ?? call.operation.thread ?? call.process) : call.scalar();

export const lockModel: HistoryModel<unknown, LockInput, boolean> = {
  name: "lock",
  text: "a lock that is not re-entrant: acquire, release",
  functions: {
    acquire: (call) => ({ input: { kind: "acquire", owner: ownerOf(call) }, output: succeeded(call) }),
    release: (call) => ({ input: { kind: "release", owner: ownerOf(call) }, output: succeeded(call) }),
  },
  specification: (initial = null) => {
    if (initial === null || typeof initial === "string" || typeof initial === "number") return lock(initial) as never;
    throw new InitialValueError("lock", "the owner that holds it, or null", initial);
  },
};

export const counterModel: HistoryModel<unknown, CounterInput, number> = {
  name: "counter",
  text: "a counter: add, read",
  functions: {
    add: (call) => ({ input: { kind: "add", delta: call.typed("number") }, output: undefined }),
    // A store returns null for a counter that was never incremented.
    read: (call) => ({ input: { kind: "read" }, output: call.result === null ? 0 : call.number() }),
  },
  specification: (initial = 0) => {
    if (typeof initial === "number") return counter(initial) as never;
    throw new InitialValueError("counter", "a number", initial);
  },
};

/** An eventually consistent counter. */
export const gCounterModel: HistoryModel<unknown, CounterInput, number> = {
  ...counterModel,
  name: "g-counter",
  text: "a counter of replicas that converge: add, read",
  usual: "final-interval",
};
