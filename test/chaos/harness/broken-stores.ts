import { type KeyValueOperation, keyValueMachine } from "quorate/machines";
import type { Broken } from "./replica-ipc.ts";

type Store = ReturnType<typeof keyValueMachine>;

const isFenced = (command: KeyValueOperation): boolean =>
  command.kind === "transaction" &&
  command.compare[0]?.key.startsWith("_locks/") === true &&
  command.success.some((operation) => operation.kind === "put" && !operation.key.startsWith("_"));

/** Drops all events but the first of every tenth revision. */
const withEventsLost = <Result extends object>(result: Result): Result => {
  const { events } = result as { readonly events?: readonly { readonly revision: number }[] };
  if (events === undefined) return result;
  return {
    ...result,
    events: events.filter(({ revision }, at) => revision % 10 !== 0 || revision !== events[at - 1]?.revision),
  };
};

const bugs: { readonly [K in Broken]?: (store: Store) => Partial<Store> } = {
  "early-expiry": (store) => ({
    passTime: (state, timeMs) => store.passTime!(state, 2 * timeMs),
    dueMs: (state) => store.dueMs!(state) / 2,
  }),
  "no-fencing": (store) => ({
    apply: (state, command, turn) =>
      store.apply(state, { ...command, ...(isFenced(command) ? { compare: [] } : {}) }, turn),
  }),
  "lost-events": ({ parts }) => ({
    parts: {
      ...parts!,
      part(state, query, cursor) {
        const { result, next } = parts!.part(state, query, cursor);
        return { result: withEventsLost(result), next };
      },
    },
  }),
};

/** The key-value store, with the bug of the given broken build if that bug is in the store. */
export const storeOf = (broken: Broken | null): Store => {
  const store = keyValueMachine();
  return broken === null ? store : { ...store, ...bugs[broken]?.(store) };
};
