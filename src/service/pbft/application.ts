import type { Application } from "../../pbft/index.ts";
import type { KeyValueState, StateMachine } from "../../state-machines/index.ts";
import { storeOfWhole, type WholeStore, wholeStoreOf } from "../../state-machines/key-value/whole-store.ts";
import { plainBytes } from "../../state-machines/plain-bytes.ts";
import { pbftStoreBytesMax } from "./limits.ts";
import { bytesOfResult, type End, operationIn } from "./operation.ts";

/** The key-value store, with commands and queries of any form. */
export type StoreMachine = StateMachine<KeyValueState, unknown, unknown, unknown, unknown>;

const endOf = (answer: () => unknown): End => {
  try {
    return { kind: "answer", answer: answer() };
  } catch {
    return { kind: "machine failed" };
  }
};

/** With one more answer, as large as the whole store, a result still fits into a message to a client. */
const answerBytesMax = 24 * 1024 * 1024;

const answerQueries = (machine: StoreMachine, state: KeyValueState, queries: readonly unknown[]): readonly End[] => {
  let bytes = 0;
  return queries.map((query) => {
    if (bytes > answerBytesMax) return { kind: "deferred" };
    const end = endOf(() => machine.query(state, query));
    bytes += plainBytes(end);
    return end;
  });
};

/** The key-value store as PBFT replicates it. Queries are ordered like commands, so they are linearizable. */
export const storeApplication = (machine: StoreMachine): Application<KeyValueState, Uint8Array, Uint8Array> => ({
  // Checkpoints hold no history, so replicas would disagree on it.
  init: () => ({ ...machine.init(), history: null }),
  apply(state, bytes, { sequence, place }) {
    const operation = operationIn(bytes);
    if (operation === null) return bytesOfResult({ sequence, commands: [], queries: [] });
    // There is no leader whose quota applies, so it is the same everywhere.
    const turn = { index: sequence, place, timeMs: 0, setting: pbftStoreBytesMax };
    const commands = operation.commands.map((command) => endOf(() => machine.apply(state, command, turn)));
    const queries = answerQueries(machine, state, operation.queries);
    return bytesOfResult({ sequence, commands, queries });
  },
  save: wholeStoreOf,
  restore: (saved) => storeOfWhole(saved as WholeStore),
});
