/*
 * The disk of one host. Data is durable once its file is synced, and a name once its directory is. As in a journal,
 * changes of names become durable in order, so a power loss takes back the last few.
 */
import type { Random } from "../process/random.ts";
import { FileContents, pageBytes } from "./file-contents.ts";
import { type DirectoryInode, type FileInode, fail, type Inode } from "./inode.ts";
import type { Originals } from "./originals.ts";

/** A name in a directory, and what it leads to. */
export interface Place {
  readonly directory: DirectoryInode;
  readonly name: string;
  readonly inode: Inode | undefined;
  /** Its path without links. */
  readonly path: string;
}

/** Sets or removes a name. */
type Naming = readonly [directory: DirectoryInode, name: string, inode: Inode | undefined];

/** What a disk needs of its machine. */
export interface DiskSite {
  readonly originals: Originals;
  wallMs(): number;
  /** The programs have written more than the simulation keeps in memory. */
  overflow(): void;
}

export const diskPages: number = 2 ** 36 / pageBytes;
/** A gibibyte. */
const usedPagesMax = 2 ** 30 / pageBytes;
const linksMax = 40;
/** As in Linux, the kernel writes back by itself what has been unsynced for this long. */
const writeBackMs = 30_000;

export class FileSystem {
  readonly #site: DiskSite;
  readonly #root: DirectoryInode;
  /** The unsynced changes of names, oldest first, each with the namings that take it back. */
  #journal: { readonly atMs: number; readonly undo: readonly Naming[] }[] = [];
  /** The files with unsynced data, and since when they have it. */
  readonly #dirty = new Map<FileInode, number>();
  readonly #mounted = new Set<string>();
  #inodes = 1;
  #usedPages = 0;
  #pagesMax = diskPages;

  constructor(site: DiskSite) {
    this.#site = site;
    this.#root = this.newDirectory(0o755);
  }

  get freePages(): number {
    return Math.max(0, this.#pagesMax - this.#usedPages);
  }

  /** Another program takes all free pages but `sparePages`. Infinity gives them back. */
  fill(sparePages: number): void {
    this.#pagesMax = Math.min(diskPages, this.#usedPages + sparePages);
  }

  #common(permissions: number) {
    const nowMs = this.#site.wallMs();
    return { number: ++this.#inodes, permissions, links: 0, bornMs: nowMs, accessedMs: nowMs, modifiedMs: nowMs };
  }

  newDirectory(permissions: number): DirectoryInode {
    return { kind: "directory", entries: new Map(), ...this.#common(permissions) };
  }

  newFile(permissions: number): FileInode {
    return { kind: "file", contents: new FileContents(), ...this.#common(permissions) };
  }

  newLink(target: string): Inode {
    return { kind: "symlink", target, ...this.#common(0o777) };
  }

  newSocket(): Inode {
    return { kind: "socket", ...this.#common(0o755) };
  }

  /** Makes a folder and its parents, durable at once. */
  provide(path: string): DirectoryInode | undefined {
    let at: Inode = this.#root;
    for (const name of path.split("/").filter((part) => part !== "")) {
      if (at.kind !== "directory") return undefined;
      if (!this.entriesOf(at).has(name)) this.#name([at, name, this.newDirectory(0o755)]);
      at = at.entries.get(name)!;
    }
    return at.kind === "directory" ? at : undefined;
  }

  /** Makes a file and its folder, durable at once. */
  provideFile(folder: string, name: string, bytes: Uint8Array): void {
    const file = this.newFile(0o644);
    this.#usedPages += Math.ceil(file.contents.write(bytes, 0) / pageBytes);
    file.contents.sync();
    this.#name([this.provide(folder)!, name, file]);
  }

  /** Gives the disk a copy of a real folder, at the same path. */
  mount(folder: string): void {
    if (this.#mounted.has(folder)) return;
    const isCovered = [...this.#mounted].some((other) => folder.startsWith(`${other}/`));
    this.#mounted.add(folder);
    const directory = isCovered ? undefined : this.provide(folder);
    if (directory !== undefined) directory.original = folder;
  }

  entriesOf(directory: DirectoryInode): ReadonlyMap<string, Inode> {
    const { original, entries } = directory;
    directory.original = undefined;
    for (const { name, path, isFolder, size } of original === undefined ? [] : this.#site.originals.list(original)) {
      const known = entries.get(name);
      if (known?.kind === "directory" && isFolder && !this.#mounted.has(path)) known.original = path;
      if (known !== undefined) continue;
      const copy = isFolder
        ? { ...this.newDirectory(0o755), original: path }
        : { ...this.newFile(0o644), original: { path, size } };
      this.#name([directory, name, { ...copy, modifiedMs: this.#root.bornMs }]);
    }
    return entries;
  }

  contentsOf(file: FileInode): FileContents {
    if (file.original !== undefined) {
      file.contents.write(this.#site.originals.read(file.original.path), 0);
      file.contents.sync();
      this.#usedPages += file.contents.pages;
      this.#pagesMax = Math.min(diskPages, this.#pagesMax + file.contents.pages);
    }
    file.original = undefined;
    return file.contents;
  }

  /** Walks along an absolute path. Throws unless all of it but the last name exists. */
  find(path: string, followsLast: boolean): Place {
    let trail: Place[] = [];
    const names = path.split("/").reverse();
    for (let links = 0; names.length > 0; ) {
      const name = names.pop()!;
      const { inode: at = fail("ENOENT"), path: parent } = trail.at(-1) ?? { inode: this.#root, path: "" };
      if (at.kind !== "directory") return fail("ENOTDIR");
      if (name === "..") trail.pop();
      if (name === "" || name === "." || name === "..") continue;
      if (name.length > 255) fail("ENAMETOOLONG");
      const inode = this.entriesOf(at).get(name);
      if (inode?.kind === "symlink" && (followsLast || names.length > 0)) {
        if (++links > linksMax) fail("ELOOP");
        if (inode.target.startsWith("/")) trail = [];
        names.push(...inode.target.split("/").reverse());
      } else trail.push({ directory: at, name, inode, path: `${parent}/${name}` });
      // A name that doesn't exist yet may end with a slash.
      if (inode === undefined && names.every((rest) => rest === "")) break;
    }
    return trail.at(-1) ?? { directory: this.#root, name: "", inode: this.#root, path: "/" };
  }

  /** Changes names in one atomic step. */
  rename(...namings: readonly Naming[]): void {
    const atMs = this.#site.wallMs();
    for (const [directory] of namings) directory.modifiedMs = atMs;
    this.#journal.push({ atMs, undo: namings.map((naming) => this.#name(naming)).reverse() });
  }

  #name([directory, name, inode]: Naming): Naming {
    const before = directory.entries.get(name);
    if (inode === undefined) directory.entries.delete(name);
    else directory.entries.set(name, inode);
    if (inode !== undefined && inode.links++ === 0 && inode.kind === "file" && inode.isWritten)
      this.#usedPages += inode.contents.pages;
    if (before !== undefined && --before.links === 0 && before.kind === "file")
      this.#usedPages -= before.contents.pages;
    return [directory, name, before];
  }

  /** Changes the contents of a file, and accounts for its space. */
  change<Result>(file: FileInode, change: (contents: FileContents) => Result): Result {
    const { pages } = this.contentsOf(file);
    const result = change(file.contents);
    if (file.links > 0) this.#usedPages += file.contents.pages - pages;
    if (this.#usedPages > usedPagesMax) this.#site.overflow();
    file.modifiedMs = this.#site.wallMs();
    file.isWritten = true;
    if (!this.#dirty.has(file)) this.#dirty.set(file, file.modifiedMs);
    return result;
  }

  sync(inode: Inode): void {
    if (inode.kind === "file") {
      inode.contents.sync();
      this.#dirty.delete(inode);
    }
    if (inode.kind !== "directory") return;
    const last = this.#journal.findLastIndex(({ undo }) => undo.some(([directory]) => directory === inode));
    this.#journal.splice(0, last + 1);
  }

  /** The files that a program has written, with their paths. */
  *writtenFiles(directory: DirectoryInode = this.#root, path = ""): Generator<Place & { readonly inode: FileInode }> {
    for (const [name, inode] of directory.entries) {
      if (inode.kind === "file" && inode.isWritten) yield { directory, name, inode, path: `${path}/${name}` };
      if (inode.kind === "directory") yield* this.writtenFiles(inode, `${path}/${name}`);
    }
  }

  /** Loses some of what is unsynced, and says what. */
  losePower(random: Random): readonly string[] {
    const recentMs = this.#site.wallMs() - writeBackMs;
    const recent = this.#journal.filter(({ atMs }) => atMs > recentMs);
    const undone = recent.slice(random.below(recent.length + 1)).reverse();
    for (const { undo } of undone) for (const naming of undo) this.#name(naming);
    const names = new Set(undone.flatMap(({ undo }) => undo.map(([, name]) => name)));
    const losses = names.size === 0 ? [] : [`unsynced names are lost: ${[...names].join(", ")}`];
    const paths = new Map([...this.writtenFiles()].map(({ inode, path }) => [inode, path]));
    for (const [file, sinceMs] of [...this.#dirty]) {
      const fate = sinceMs > recentMs ? this.change(file, (contents) => contents.losePower(random)) : "kept";
      if (fate !== "kept" && paths.has(file)) losses.push(`unsynced data of ${paths.get(file)} is ${fate}`);
      this.sync(file);
    }
    this.#journal = [];
    return losses;
  }
}
