import { fileName, type LocalFiles } from "../../../model/files/checked-file.ts";
import { type FileTable, type Pin, removeAll, tableOf, takeUnused, volumeOf } from "../files/file-table.ts";
import type { Host, HostIO, Settings, StateMeasure } from "./host-options.ts";

/** The settings built for each file table. Only a cache: a state machine that is built again behaves the same. */
const built = new WeakMap<FileTable, Settings>();

/**
 * Returns settings whose state machine runs on the files of `table`. Without a table, returns the settings unchanged.
 */
export const settingsOn = (io: HostIO, settings: Settings, table: FileTable | undefined): Settings => {
  if (table === undefined) return settings;
  const known = built.get(table);
  if (known !== undefined) return known;
  const { onVolume } = settings;
  const machine = onVolume!(volumeOf(io.disk.files.value!, table));
  const own = { ...settings, machine, slicing: machine.slicing };
  built.set(table, own);
  return own;
};

/** The table that a view reads. */
export const pinnedTable = ({ table, retired = [] }: Host, pin: Pin | undefined): FileTable | undefined =>
  pin && [table!, ...retired].find(({ folder }) => folder === pin.folder);

/** A table for the files of a checkpoint, or an empty one. */
export const newTable = (s: Host, io: HostIO, files?: LocalFiles): FileTable => {
  s.folders = (s.folders ?? 0) + 1;
  return tableOf(files ?? { folder: `${io.incarnation}m${s.folders}`, lastFile: 0, heads: [] });
};

/** Retires the table of a state that is being discarded. Views of that state can still read its files. */
export const retireTable = (s: Host, table: FileTable | undefined): void => {
  if (table === undefined) return;
  removeAll(table);
  s.retired = [...(s.retired ?? []), table];
};

/** Reports the files that neither the state nor a view refers to any longer. */
export const reportUnusedFiles = (s: Host, io: HostIO): void => {
  const { table, retired = [] } = s;
  if (table === undefined || table.removed.size + retired.length === 0) return;
  const pins = [s.taking, ...(s.backups?.values() ?? []), ...s.answering.values()].flatMap((view) => view?.pin ?? []);
  const names = [table, ...retired].flatMap((each) => takeUnused(each, pins));
  s.retired = retired.filter(({ folder }) => pins.some((pin) => pin.folder === folder));
  if (names.length > 0) io.up.unusedFiles!(names);
};

/** The interval at which work that waits for the disk checks whether it can continue. */
export const diskPollMs = 5;
/**
 * The pause between two parts of upkeep (calls of the state machine's `maintain`), in which the replica serves its
 * clients.
 */
const maintainPauseMs = 1;
/** Upkeep waits this long after an entry, so that not every entry costs a wake-up. */
const maintainAfterMs = 50;

export const maintainSoon = (s: Host, io: HostIO, { machine }: Settings): void => {
  if (machine.maintain === undefined || s.isMaintaining === true) return;
  s.isMaintaining = true;
  io.timers.maintain.set(maintainAfterMs);
};

/**
 * On a full disk, upkeep leaves this many times `floorBytes` of the reserve unused. It also leaves room for a
 * checkpoint, since only a checkpoint frees the files that upkeep has emptied.
 */
const floorsLeft = 6;

const roomForUpkeep = (s: Host, io: HostIO, { machine }: Settings): number | undefined => {
  const { space } = io.disk.files.value!;
  if (space === undefined) return undefined;
  if (!space.isLow) return Number.POSITIVE_INFINITY;
  const keptBytes = floorsLeft * space.floorBytes + (machine.checkpointBytes?.(s.data) ?? 0);
  return Math.max(0, space.reserveBytes - space.unwrittenBytes - keptBytes);
};

export const maintain = (s: Host, io: HostIO, settings: Settings): void => {
  if (io.disk.files.value!.isBacklogged || s.applying !== undefined) return io.timers.maintain.set(diskPollMs);
  s.isMaintaining = settings.machine.maintain!(s.data, roomForUpkeep(s, io, settings));
  if (s.isMaintaining) io.timers.maintain.set(maintainPauseMs);
};

/** Measures the disk space of the state. Also resumes upkeep, which may have stopped for lack of room. */
export const measure = (s: Host, io: HostIO, settings: Settings): StateMeasure => {
  const { table, retired = [], incoming } = s;
  if (table === undefined) return { checkpointBytes: null, filesBytes: 0, unusedBytes: 0, isCleaning: false };
  const { machine } = settings;
  if (machine.maintain !== undefined) maintain(s, io, settings);
  reportUnusedFiles(s, io);
  const store = io.disk.files.value!;
  const filesBytes = store.names().reduce((sum, name) => sum + store.lengthOf(name), 0);
  let unusedBytes = filesBytes;
  for (const { folder, heads } of [table, ...retired, ...(incoming?.table ? [incoming.table] : [])])
    for (const file of heads.keys()) unusedBytes -= store.lengthOf(fileName(folder, file));
  const checkpointBytes = machine.checkpointBytes?.(s.data) ?? null;
  return { checkpointBytes, filesBytes, unusedBytes, isCleaning: s.isMaintaining === true };
};
