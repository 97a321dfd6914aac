import { decimalOf } from "../decimals.ts";
import type { SetInput } from "../specifications/collection-operations.ts";
import { type LockInput, lock } from "../specifications/lock.ts";
import { set } from "../specifications/set.ts";
import { type HistoryModel, InitialValueError, type Translate } from "./history-model.ts";
import { ModelMismatch, type RecordedCall } from "./recorded-call.ts";
import { initialList, succeeded } from "./register-models.ts";

type SetResult = boolean | readonly (string | number)[];

const changeSet =
  (kind: "add" | "remove"): Translate<SetInput<string | number>, SetResult> =>
  (call) => ({ input: { kind, value: call.scalar() }, output: call.agreed });

const contains: Translate<SetInput<string | number>, SetResult> = (call) => {
  const { result, operation } = call;
  const input = { kind: "contains", value: call.scalar() } as const;
  const output = operation.hasNoResult === true && typeof result !== "boolean" ? undefined : call.flag;
  if (output !== undefined || result === undefined) return { input, output };
  const found = operation.hasNoResult === true ? "none" : JSON.stringify(result);
  throw new ModelMismatch(`expected true or false as the result, found ${found}`, true);
};

export const setModel: HistoryModel<unknown, SetInput<string | number>, SetResult> = {
  name: "set",
  text: "a set: add, remove, contains, read",
  functions: {
    add: changeSet("add"),
    remove: changeSet("remove"),
    contains,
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

/** An acquire may be answered with the name of the new holder, or with a fencing token, which only a holder gets. */
const acquired = (call: RecordedCall): boolean | undefined => {
  if (call.client !== undefined && call.result === call.client) return true;
  if (call.isAcknowledged || !(Number(decimalOf(call.result)) > 1)) return succeeded(call);
  call.leaveUnchecked("the token");
  return true;
};

export const lockModel: HistoryModel<unknown, LockInput, boolean> = {
  name: "lock",
  text: "a lock that is not re-entrant: acquire, release",
  functions: {
    acquire: (call) => ({ input: { kind: "acquire", owner: ownerOf(call) }, output: acquired(call) }),
    release: (call) => ({ input: { kind: "release", owner: ownerOf(call) }, output: succeeded(call) }),
  },
  whyUndecided: (operations, initial) =>
    initial === undefined && operations.filter(({ outcome }) => outcome === "ok" || outcome === "refused").length < 2
      ? "there are no calls to compare: record at least two of one lock"
      : undefined,
  specification: (initial = null) => {
    if (initial === null || typeof initial === "string" || typeof initial === "number") return lock(initial) as never;
    throw new InitialValueError("lock", "the owner that holds it, or null", initial);
  },
};
