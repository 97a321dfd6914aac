import type { LocalFiles } from "../../../model/files/checked-file.ts";
import { assert } from "../../../model/index.ts";
import { pinOf } from "../files/file-table.ts";
import { initialStateOf } from "../state-machine.ts";
import { heldPosition, wakeQueries } from "./answers.ts";
import { reportMode } from "./apply-decided.ts";
import { beginCheckpoint, sliceCheckpoint } from "./checkpoints.ts";
import { type Host, type HostIO, isDecided, type Settings } from "./host-options.ts";
import { newTable, retireTable, settingsOn } from "./hosted-files.ts";
import { wakeLiveQueries } from "./live-queries.ts";
import { reportDeadline } from "./machine-timers.ts";
import { attemptSaving, checkedChunk, endSaving } from "./saving-faults.ts";
import {
  addChunk,
  beginRestore,
  type IncomingSnapshot,
  nextChunk,
  type SnapshotChunk,
  SnapshotVersionError,
  takeSnapshot,
} from "./service-snapshot.ts";

export const beginSnapshot = (s: Host, io: HostIO, settings: Settings, mayBeCheckpoint: boolean): void => {
  const { rules, slicing, machine } = settings;
  const { table } = s;
  // No snapshot holds a frozen state or an unfinished base. The replica tries again afterwards.
  if (s.base !== undefined || (s.transactions !== undefined && !isDecided(s))) {
    s.taking = null;
    return io.up.snapshotFailed!();
  }
  const isCheckpoint = mayBeCheckpoint && table !== undefined;
  const service = { ...s, sessions: rules.kept(s.sessions) };
  const taking = attemptSaving(s, io, settings, () =>
    takeSnapshot(service, s.index, isCheckpoint ? machine.checkpointing! : slicing),
  );
  s.taking = taking && {
    ...taking,
    ...(table && { pin: pinOf(table) }),
    ...(isCheckpoint && { checkpoint: beginCheckpoint(table) }),
  };
};

/** Emits the next chunk of the snapshot in progress. */
export const sliceSnapshot = (s: Host, io: HostIO, settings: Settings): void => {
  const { taking } = s;
  if (taking === null) return;
  if (taking.checkpoint !== undefined) return sliceCheckpoint(s, io, settings, taking);
  const { index, number } = taking;
  const next = attemptSaving(s, io, settings, () =>
    checkedChunk(settings, nextChunk(taking, settings.slicing, settings.machine)),
  );
  if (next === null) return;
  if (next.isLast) endSaving(s);
  io.up.sliced(index, number, next.chunk, next.isLast);
};

const installMode = (s: Host, { machine }: Settings, transactions: Host["transactions"], version: number): void => {
  delete s.base;
  delete s.basing;
  if (transactions === undefined) delete s.transactions;
  else s.transactions = transactions;
  if (transactions === undefined && version < machine.version) s.restoredVersion = version;
  else delete s.restoredVersion;
};

/** Replaces the state by a completely restored snapshot. */
const installSnapshot = (
  s: Host,
  io: HostIO,
  settings: Settings,
  index: number,
  {
    data,
    sessions,
    addresses,
    timeMs,
    timeline,
    urls,
    table,
    transactions,
    version,
  }: IncomingSnapshot<unknown, unknown>,
): void => {
  retireTable(s, s.table);
  if (table !== undefined) s.table = table;
  s.data = data;
  s.sessions = sessions;
  s.addresses = addresses;
  s.timeMs = timeMs;
  s.timeline = timeline;
  if (urls !== undefined) s.urls = urls;
  s.index = index;
  installMode(s, settings, transactions, version);
  delete s.reportedAt;
  if (table === undefined) s.lastHash = null;
  delete s.savingFault;
  delete s.passTimeFault;
  s.incoming = null;
  io.mark("a restored snapshot");
  io.up.restored(index, timeMs);
  if (settings.isTransactional) reportMode(s, io);
  reportDeadline(s, io, settings);
  io.up.addresses(new Map(addresses));
};

/** Begins to restore a snapshot. The incoming state gets its own files, separate from those of the current state. */
const beginIncoming = (
  s: Host,
  io: HostIO,
  settings: Settings,
  header: SnapshotChunk & { readonly kind: "service" },
  files: LocalFiles | undefined,
): void => {
  retireTable(s, s.incoming?.table);
  const table = s.table && newTable(s, io, files);
  const { machine, rules } = settingsOn(io, settings, table);
  s.incoming = {
    ...beginRestore(header, machine, rules.restoredInto(initialStateOf(machine), s.data)),
    ...(table && { table }),
  };
  if (header.transactions !== undefined && !settings.isTransactional)
    throw new SnapshotVersionError(
      `the snapshot of ${header.machine} runs in transactions, but this replica's state machine does not: ` +
        "start it with the program that the other replicas run",
    );
  if (header.isCheckpoint === true && (table === undefined || files === undefined))
    throw new SnapshotVersionError(
      `the snapshot of ${header.machine} refers to files, but this replica's state machine keeps none: ` +
        "start it with the program that the other replicas run",
    );
};

/** Restores one chunk of a snapshot. `files` come with the header of a checkpoint. */
export const restoreChunk = (
  s: Host,
  io: HostIO,
  present: Settings,
  index: number,
  chunk: SnapshotChunk,
  isLast: boolean,
  files?: LocalFiles,
): void => {
  s.taking = null;
  if (chunk.kind === "service") beginIncoming(s, io, present, chunk, files);
  assert(s.incoming !== null, "a snapshot starts with its header");
  const settings = settingsOn(io, present, s.incoming.table);
  if (chunk.kind !== "service")
    addChunk(s.incoming, chunk, s.incoming.isCheckpoint ? settings.machine.checkpointing! : settings.slicing);
  if (!isLast) return;
  assert(index >= s.index, "a snapshot never takes the state back");
  const position = heldPosition(s, present);
  installSnapshot(s, io, settings, index, s.incoming);
  wakeQueries(s, io, settings, position);
  wakeLiveQueries(s, io);
};
