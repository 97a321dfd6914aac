import type { Files, LogFile } from "../../src/service/host/index.ts";

/** Wraps a file and overrides some of its operations. */
export const fileWith = (file: LogFile, changed: Partial<LogFile>): LogFile => ({
  writeDurably: (bytes, offset) => file.writeDurably(bytes, offset),
  reserve: (offset, length) => file.reserve(offset, length),
  read: (into, offset) => file.read(into, offset),
  size: () => file.size(),
  truncate: (length) => file.truncate(length),
  sync: () => file.sync(),
  close: () => file.close(),
  ...changed,
});

/** Wraps a file system and overrides some operations of each file that it opens. */
export const filesWith = (files: Files, changed: (file: LogFile) => Partial<LogFile>): Files => ({
  ...files,
  open: async (path) => {
    const file = await files.open(path);
    return fileWith(file, changed(file));
  },
});
