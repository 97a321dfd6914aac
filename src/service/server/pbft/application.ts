import { encodeCompact } from "../../../model/index.ts";
import type { Application } from "../../consensus/pbft/index.ts";
import { volumeInMemory } from "../../replication/files/with-files.ts";
import { initialStateOf, type StateMachine } from "../../replication/index.ts";
import { defaultLayout } from "../../store/backend/layout.ts";
import type { Disk } from "../../store/backend/stream.ts";
import type { KeyValueState } from "../../store/index.ts";
import { addWholeStore, type WholeStore, wholeStoreOf } from "../../store/snapshots/whole-store.ts";
import { pbftStoreBytesMax } from "../../wire/pbft/limits.ts";
import { bytesOfResult, type End, operationIn } from "../../wire/pbft/operation.ts";

/** The key-value store, with commands and queries of any form. */
export type StoreMachine = StateMachine<KeyValueState, unknown, unknown, unknown, unknown>;

const endOf = (answer: () => unknown): End => {
  try {
    return { kind: "answer", answer: answer() };
  } catch {
    return { kind: "machine failed" };
  }
};

/** The largest message to a client, minus room for its envelope. */
const answerBytesMax = 64 * 1024 * 1024 - 64 * 1024;
/**
 * No query is deferred while the result is smaller than this. Small results are cached in the replicated state, so
 * stored batches must replay to the same small results.
 */
const deferringBytesMin = 8 * 1024 * 1024;

/** Answers the queries that fit beside the answers to the commands, and defers the rest. */
const answerQueries = (
  machine: StoreMachine,
  state: KeyValueState,
  queries: readonly unknown[],
  commands: readonly End[],
): readonly End[] => {
  if (queries.length === 0) return [];
  const ends: End[] = [];
  let bytes = encodeCompact(commands, "result").length;
  for (const query of queries) {
    const end = endOf(() => machine.query(state, query));
    const mayDefer = bytes >= deferringBytesMin;
    bytes += encodeCompact(end, "result").length;
    if (mayDefer && bytes > answerBytesMax) break;
    ends.push(end);
  }
  return queries.map((_query, at) => ends[at] ?? { kind: "deferred" });
};

/**
 * The initial state, with the history disabled. PBFT's checkpoints don't include the history, so replicas would
 * disagree on it.
 */
const withoutHistory = (machine: StoreMachine): KeyValueState => ({ ...initialStateOf(machine), history: null });

const diskOf = (state: KeyValueState): Disk => ({ ...defaultLayout, volume: volumeInMemory(state) });

/** The key-value store as PBFT replicates it. Queries are ordered like commands, so they are linearizable. */
export const storeApplication = (machine: StoreMachine): Application<KeyValueState, Uint8Array, Uint8Array> => ({
  init: () => withoutHistory(machine),
  apply(state, bytes, { sequence, place }) {
    const operation = operationIn(bytes);
    if (operation === null) return bytesOfResult({ sequence, commands: [], queries: [] });
    // With Raft the leader's quota applies. PBFT has no such leader, so all replicas use one fixed quota.
    const turn = { index: sequence, place, timeMs: 0, setting: pbftStoreBytesMax };
    const commands = operation.commands.map((command) => endOf(() => machine.apply(state, command, turn)));
    const queries = answerQueries(machine, state, operation.queries, commands);
    return bytesOfResult({ sequence, commands, queries });
  },
  save: (state) => wholeStoreOf(state, diskOf(state)),
  restore(saved) {
    const state = withoutHistory(machine);
    return addWholeStore(state, diskOf(state), saved as WholeStore);
  },
});
