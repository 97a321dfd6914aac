import { Stats } from "node:fs";
import { pageBytes } from "../../disk/file-contents.ts";
import { type Inode, sizeOf, typeBits } from "../../disk/inode.ts";

/** The tests that `Stats` and `Dirent` share. */
export const kindTests = (kind: Inode["kind"]): { readonly [test: string]: () => boolean } => ({
  isFile: () => kind === "file",
  isDirectory: () => kind === "directory",
  isSymbolicLink: () => kind === "symlink",
  isSocket: () => kind === "socket",
  isBlockDevice: () => false,
  isCharacterDevice: () => kind === "device",
  isFIFO: () => false,
});

export const asBigInts = (numbers: object): object =>
  Object.fromEntries(Object.entries(numbers).map(([name, value]) => [name, BigInt(Math.floor(value))]));

const linksOf = (inode: Inode): number =>
  inode.kind === "directory"
    ? 2 + [...inode.entries.values()].filter(({ kind }) => kind === "directory").length
    : inode.links;

export const statsOf = (inode: Inode, options?: { readonly bigint?: boolean }): object => {
  const { kind, number, permissions, accessedMs, modifiedMs, changedMs, bornMs } = inode;
  const size = sizeOf(inode);
  const pages =
    inode.kind === "file" && inode.original === undefined ? inode.contents.pages : Math.ceil(size / pageBytes);
  const times = Object.entries({ atime: accessedMs, mtime: modifiedMs, ctime: changedMs, birthtime: bornMs });
  const numbers = {
    ...{ dev: 1, mode: typeBits[kind] | permissions, nlink: linksOf(inode), uid: 0, gid: 0, rdev: 0 },
    ...{ blksize: pageBytes, ino: number, size, blocks: (pages * pageBytes) / 512 },
    ...Object.fromEntries(times.map(([name, ms]) => [`${name}Ms`, ms])),
  };
  const nanoseconds = (): object =>
    Object.fromEntries(times.map(([name, ms]) => [`${name}Ns`, BigInt(Math.floor(ms)) * 1_000_000n]));
  return {
    __proto__: { __proto__: Stats.prototype, ...kindTests(kind) },
    ...(options?.bigint === true ? { ...asBigInts(numbers), ...nanoseconds() } : numbers),
    ...Object.fromEntries(times.map(([name, ms]) => [name, new Date(ms)])),
  };
};
