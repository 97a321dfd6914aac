import type { Random } from "../process/random.ts";
import type { DirectoryInode, Inode } from "./inode.ts";

/** Sets or removes a name. */
export type Naming = readonly [directory: DirectoryInode, name: string, inode: Inode | undefined];

/** The unsynced changes of names. They become durable in order, so a power loss takes back the last few. */
export class NameJournal {
  /** Oldest first, each with the namings that take it back. */
  readonly #changes: { readonly atMs: number; readonly undo: readonly Naming[] }[] = [];

  add(atMs: number, undo: readonly Naming[]): void {
    this.#changes.push({ atMs, undo });
  }

  /** Makes the changes of a directory durable, and with them all earlier ones. */
  sync(directory: DirectoryInode): void {
    const last = this.#changes.findLastIndex(({ undo }) => undo.some(([changed]) => changed === directory));
    this.#changes.splice(0, last + 1);
  }

  /** Returns the namings that take back the lost changes. None from `durableMs` or earlier is lost. */
  losePower(random: Random, durableMs: number): readonly Naming[] {
    const changes = this.#changes.splice(0);
    const recent = changes.slice(changes.findLastIndex(({ atMs }) => atMs <= durableMs) + 1);
    const lost = recent.slice(random.below(recent.length + 1));
    return lost.reverse().flatMap(({ undo }) => undo);
  }
}
