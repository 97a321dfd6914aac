import { pageBytes } from "./file-contents.ts";
import type { FileInode } from "./inode.ts";

export const diskPages: number = 2 ** 36 / pageBytes;
/** A gibibyte. */
const usedPagesMax = 2 ** 30 / pageBytes;

/** A file takes space as long as it has a name or is open. */
const pagesOf = ({ links, opens, contents }: FileInode): number => (links + opens > 0 ? contents.pages : 0);

/** Counts the used and free pages of a disk. */
export class Space {
  #usedPages = 0;
  #pagesMax = diskPages;

  get freePages(): number {
    return Math.max(0, this.#pagesMax - this.#usedPages);
  }

  /** Whether the files hold more than the simulation keeps in memory. */
  get isOverflowing(): boolean {
    return this.#usedPages > usedPagesMax;
  }

  /** Another program takes all free pages but `sparePages`. Infinity gives them back. */
  fill(sparePages: number): void {
    this.#pagesMax = Math.min(diskPages, this.#usedPages + sparePages);
  }

  /** Runs work that changes a file's contents, or its number of names or descriptors. */
  account<Result>(file: FileInode, work: () => Result): Result {
    const before = pagesOf(file);
    const result = work();
    this.#usedPages += pagesOf(file) - before;
    return result;
  }

  /** The same for contents that the disk is meant to have had all along. They take none of the spare pages. */
  accountOriginal(file: FileInode, work: () => void): void {
    const before = this.#usedPages;
    this.account(file, work);
    this.#pagesMax = Math.min(diskPages, this.#pagesMax + this.#usedPages - before);
  }
}
