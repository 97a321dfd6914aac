import {
  appendChecked,
  emptyHead,
  type FileHead,
  fileName,
  type LocalFiles,
  readChecked,
} from "../../../model/files/checked-file.ts";
import type { FileStore } from "../../../model/files/file-store.ts";
import type { Volume } from "./volume.ts";

/** The files of one state. A restored snapshot has a table of its own. */
export interface FileTable {
  readonly folder: string;
  lastFile: number;
  /** Includes removed files while a view may read them. */
  readonly heads: Map<number, FileHead>;
  /** For each removed file, the number of removals before it. */
  readonly removed: Map<number, number>;
  removals: number;
}

/**
 * The files that a view of the state may read: all files of a folder, except those that were removed before the view
 * was taken. `removals` is the number of files that had been removed by then.
 */
export interface Pin {
  readonly folder: string;
  readonly removals: number;
}

export const tableOf = ({ folder, lastFile, heads }: LocalFiles): FileTable => ({
  folder,
  lastFile,
  heads: new Map(heads.map((head) => [head.file, head])),
  removed: new Map(),
  removals: 0,
});

export const pinOf = ({ folder, removals }: FileTable): Pin => ({ folder, removals });

/** The files that the state refers to now. */
export const liveHeads = ({ heads, removed }: FileTable): Map<number, FileHead> =>
  new Map([...heads].filter(([file]) => !removed.has(file)));

const remove = (table: FileTable, file: number): void => {
  if (!table.removed.has(file)) table.removed.set(file, table.removals++);
};

/** Marks all files as removed, because the state that used this table was replaced. */
export const removeAll = (table: FileTable): void => {
  for (const file of table.heads.keys()) remove(table, file);
};

/** Forgets the removed files that no view can read, and returns their names. */
export const takeUnused = ({ folder, heads, removed }: FileTable, pins: readonly Pin[]): readonly string[] => {
  const oldest = pins.reduce((least, pin) => (pin.folder === folder ? Math.min(least, pin.removals) : least), Infinity);
  const unused = [...removed].filter(([, before]) => before < oldest).map(([file]) => file);
  for (const file of unused) {
    heads.delete(file);
    removed.delete(file);
  }
  return unused.map((file) => fileName(folder, file));
};

/** Refuses a range that a file does not have. */
export const checkRange = (file: number, fileLength: number, offset: number, length: number): void => {
  if (
    !(
      Number.isInteger(offset) &&
      Number.isInteger(length) &&
      offset >= 0 &&
      length >= 0 &&
      offset + length <= fileLength
    )
  )
    throw new RangeError(`file ${file} has ${fileLength} bytes, so ${length} bytes at ${offset} can't be read`);
};

export const noSuchFile = (file: number): RangeError =>
  new RangeError(`there is no file ${file}: it was removed, or never created`);

export const volumeOf = (store: FileStore, table: FileTable): Volume => {
  const headOf = (file: number, mayBeRemoved: boolean): FileHead => {
    const head = table.heads.get(file);
    if (head === undefined || (!mayBeRemoved && table.removed.has(file))) throw noSuchFile(file);
    return head;
  };
  return {
    create() {
      const file = ++table.lastFile;
      table.heads.set(file, emptyHead(file));
      return file;
    },
    append(file, bytes) {
      const head = headOf(file, false);
      table.heads.set(file, appendChecked(store, table.folder, head, bytes));
      return head.length;
    },
    read(file, offset, length) {
      const head = headOf(file, true);
      checkRange(file, head.length, offset, length);
      return readChecked(store, table.folder, head, offset, length);
    },
    remove: (file) => remove(table, headOf(file, false).file),
  };
};
