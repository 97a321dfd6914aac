/*
 * Builds the first snapshot of a restored replica, without running the replica. The state machine loads the portable
 * chunks of the snapshot file, and then splits its state into chunks again. If the state machine keeps files, the new
 * snapshot is a checkpoint, so that the log stays small and no start has to copy the content.
 */

import { setTimeout as sleep } from "node:timers/promises";
import type { LocalFiles } from "../../../model/files/checked-file.ts";
import type { FileStore } from "../../../model/files/file-store.ts";
import { copyInitial } from "../../../model/plain/copy-initial.ts";
import { BackupError } from "../../client/backup/backup-error.ts";
import { beginCheckpoint, nextCheckpointChunk } from "../../replication/apply/checkpoints.ts";
import { diskPollMs } from "../../replication/apply/hosted-files.ts";
import { never } from "../../replication/apply/machine-timers.ts";
import {
  addChunk,
  beginRestore,
  type IncomingSnapshot,
  nextChunk,
  takeSnapshot,
} from "../../replication/apply/service-snapshot.ts";
import { tableOf, volumeOf } from "../../replication/files/file-table.ts";
import { type SnapshotChunk, slicingOf } from "../../replication/index.ts";
import { initialStateOf, type StateSize, sizeOrNull } from "../../replication/state-machine.ts";
import { runsInTransactions } from "../../replication/transactions/decision.ts";
import { Transaction } from "../../replication/transactions/transaction.ts";
import type { ServedService } from "./replica-options.ts";

/** Can't collide with the folders of a running replica, whose names begin with a digit. */
const folder = "snapshot";

export interface RestoreTarget {
  readonly machine: ServedService["machine"];
  readonly store: FileStore;
  /** Throws if a write to `store` has failed. */
  readonly checkStore: () => void;
  readonly saveChunk: (chunk: SnapshotChunk) => Promise<void>;
}

export interface RestoredState {
  /** The state machine's files, which are durable. Undefined if it keeps none. */
  readonly files: LocalFiles | undefined;
  /** The revision of the state, or the floor of its last restore if that is higher; 0 if it has neither. */
  readonly revision: number;
  /** Null if the state machine reports none. */
  readonly size: StateSize | null;
}

const awaitStore = async ({ checkStore }: RestoreTarget, isDone: () => boolean): Promise<void> => {
  for (checkStore(); !isDone(); checkStore()) await sleep(diskPollMs);
};

/** Runs the state machine's code, and reports its errors as a BackupError instead of an internal error. */
const blamingMachine = <T>({ machine, checkStore }: RestoreTarget, run: () => T): T => {
  try {
    return run();
  } catch (cause) {
    checkStore();
    throw new BackupError(
      `the state machine "${machine.name}" cannot restore this snapshot: ${(cause as Error)?.message}. Use the program that saved it`,
    );
  }
};

type Incoming = IncomingSnapshot<unknown, unknown>;

/**
 * Gives a state the form in which this state machine runs it. With transactions, the state keeps its version until it is
 * migrated. Any other state machine gets the state of a transaction as the only chunk of a snapshot.
 */
const adopted = (state: Incoming, machine: ServedService["machine"], empty: unknown, index: number): Incoming => {
  const { transactions, handles: _, ...rest } = state;
  const { version } = state;
  if (runsInTransactions(machine))
    return { ...rest, transactions: transactions ?? { serial: index, version, dueMs: never } };
  if (transactions === undefined) return state;
  const converted = { ...rest, data: empty };
  addChunk(converted, { kind: "machine", chunk: state.data }, slicingOf(machine));
  return converted;
};

const sizeOf = ({ data, transactions }: Incoming, machine: ServedService["machine"]): StateSize | null => {
  if (transactions === undefined) return sizeOrNull(machine, data);
  if (machine.size === undefined || transactions.version !== machine.version) return null;
  return Transaction.run(data, undefined, (transaction) => sizeOrNull(machine, transaction.lend()));
};

export const restoreState = async (
  target: RestoreTarget,
  index: number,
  chunks: AsyncIterable<SnapshotChunk>,
): Promise<RestoredState> => {
  const { store, saveChunk } = target;
  const table = tableOf({ folder, lastFile: 0, heads: [] });
  const onVolume = target.machine.onVolume?.(volumeOf(store, table));
  const machine = onVolume ?? target.machine;
  const portable = slicingOf(machine);
  const hasRoom = (): boolean => !store.isBacklogged;
  const empty = blamingMachine(target, () => copyInitial(initialStateOf(machine)));
  let incoming: Incoming | undefined;
  for await (const chunk of chunks) {
    blamingMachine(target, () => {
      if (chunk.kind === "service") incoming = beginRestore(chunk, machine, empty);
      else addChunk(incoming!, chunk, portable);
    });
    await awaitStore(target, hasRoom);
  }
  const state = blamingMachine(target, () => adopted(incoming!, machine, empty, index));
  const size = sizeOf(state, machine);
  const slicing = onVolume?.checkpointing ?? portable;
  // Drop the snapshot's URLs and addresses: the configuration files say where the members are now.
  const { urls: _, ...kept } = state;
  const view = blamingMachine(target, () => takeSnapshot({ ...kept, addresses: new Map() }, index, slicing));
  const checkpoint = beginCheckpoint(table);
  const taking = { ...view, ...(onVolume && { checkpoint }) };
  for (let isLast = false; !isLast;) {
    const next = blamingMachine(target, () =>
      onVolume ? nextCheckpointChunk(onVolume, table, taking) : nextChunk(taking, slicing, machine),
    );
    isLast = next.isLast;
    await saveChunk(next.chunk);
    await awaitStore(target, hasRoom);
  }
  const sync = store.sync();
  await awaitStore(target, () => store.synced >= sync);
  const files = onVolume && { folder, lastFile: table.lastFile, heads: [...checkpoint.heads.values()] };
  const counted = size?.counts?.["revision"] ?? 0;
  return { files, revision: Math.max(state.timeline?.floor ?? 0, Number.isSafeInteger(counted) ? counted : 0), size };
};
