// Tells watchers of the changes on a disk.
import type { Inode } from "./inode.ts";

/** Gets an inode whose contents or attributes have changed, that has got a name, or that is about to lose one. */
export type Watch = (changed: Inode) => void;

/** Whether `inode` is `watched` or one of its entries. A folder that no program has listed has no changes in it. */
export const covers = (watched: Inode, inode: Inode, isRecursive: boolean): boolean => {
  if (watched === inode) return true;
  if (watched.kind !== "directory") return false;
  return [...watched.entries.values()].some((entry) => (isRecursive ? covers(entry, inode, true) : entry === inode));
};
