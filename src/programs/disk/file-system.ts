// The disk of one host. Data is durable once its file is synced, and a name once its directory is.
import { Buffer } from "node:buffer";
import type { Random } from "../process/random.ts";
import { FileContents } from "./file-contents.ts";
import type { DeviceInode, DirectoryInode, FileInode, Inode } from "./inode.ts";
import { NameJournal, type Naming } from "./name-journal.ts";
import type { Originals } from "./originals.ts";
import { type Place, walkPath } from "./path-walk.ts";
import { Space } from "./space.ts";
import type { Watch } from "./watches.ts";

/** What a disk needs of its machine. */
export interface DiskSite {
  readonly node: number;
  readonly originals: Originals;
  wallMs(): number;
  /** The programs have written more than the simulation keeps in memory. */
  overflow(): void;
}

/** As in Linux, the kernel writes back by itself what has been unsynced for this long. */
const writeBackMs = 30_000;

const bootIdFolder = "/proc/sys/kernel/random";

const devices = {
  null: "null",
  stdin: "null",
  stdout: "output",
  stderr: "output",
  zero: "zero",
  random: "random",
  urandom: "random",
} as const;

export class FileSystem {
  readonly watches: Set<Watch> = new Set();
  readonly #site: DiskSite;
  readonly #root: DirectoryInode;
  readonly #journal = new NameJournal();
  readonly #space = new Space();
  /** The files with unsynced data, and since when they have it. */
  readonly #dirty = new Map<FileInode, number>();
  readonly #mounted = new Set<string>();
  #inodes = 1;
  #boots = 0;
  /** The boot whose id is on the disk. */
  #shownBoot = -1;

  constructor(site: DiskSite) {
    this.#site = site;
    this.#root = this.newDirectory(0o755);
    const folder = this.provide("/dev")!;
    for (const [name, device] of Object.entries(devices)) this.#name([folder, name, this.newDevice(device)]);
  }

  get freePages(): number {
    return this.#space.freePages;
  }

  /** Another program takes all free pages but `sparePages`. Infinity gives them back. */
  fill(sparePages: number): void {
    this.#space.fill(sparePages);
  }

  #common(permissions: number) {
    const nowMs = this.#site.wallMs();
    const times = { bornMs: nowMs, accessedMs: nowMs, modifiedMs: nowMs, changedMs: nowMs };
    return { number: ++this.#inodes, permissions, links: 0, opens: 0, ...times };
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

  newDevice(device: DeviceInode["device"]): DeviceInode {
    return { kind: "device", device, ...this.#common(0o666) };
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
    file.contents.write(bytes, 0);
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
    const { original, contents } = file;
    if (original !== undefined) {
      this.#space.accountOriginal(file, () => contents.write(this.#site.originals.read(original.path), 0));
      contents.sync();
    }
    file.original = undefined;
    return file.contents;
  }

  /** Walks along an absolute path. Throws unless all of it but the last name exists. */
  find(path: string, followsLast: boolean): Place {
    if (path === `${bootIdFolder}/boot_id`) this.#provideBootId();
    return walkPath(this.#root, (directory) => this.entriesOf(directory), path, followsLast);
  }

  /** Linux's boot id. It appears on first use, so that it changes nothing for programs that don't read it. */
  #provideBootId(): void {
    if (this.#shownBoot === this.#boots) return;
    this.#shownBoot = this.#boots;
    const hex = (value: number, digits: number): string => value.toString(16).padStart(digits, "0");
    const file = this.newFile(0o444);
    this.#name([this.provide(bootIdFolder)!, "boot_id", file]);
    const id = `${hex(this.#site.node, 8)}-0000-4000-8000-${hex(this.#boots, 12)}\n`;
    this.#space.accountOriginal(file, () => file.contents.write(Buffer.from(id), 0));
    file.contents.sync();
  }

  /** Changes names in one atomic step. */
  rename(...namings: readonly Naming[]): void {
    const atMs = this.#site.wallMs();
    for (const [directory] of namings) {
      directory.modifiedMs = atMs;
      directory.changedMs = atMs;
    }
    for (const [directory, name] of namings) this.tellWatches(directory.entries.get(name));
    this.#journal.add(atMs, namings.map((naming) => this.#name(naming)).reverse());
    for (const [, , inode] of namings) this.tellWatches(inode);
  }

  tellWatches(changed: Inode | undefined): void {
    if (changed !== undefined) for (const watch of this.watches) watch(changed);
  }

  #name([directory, name, inode]: Naming): Naming {
    const before = directory.entries.get(name);
    if (inode === undefined) directory.entries.delete(name);
    else directory.entries.set(name, inode);
    if (inode !== undefined) this.count(inode, "links", 1);
    if (before !== undefined) this.count(before, "links", -1);
    return [directory, name, before];
  }

  /** Counts a name or a descriptor of an inode that has come or gone. */
  count(inode: Inode, what: "links" | "opens", by: 1 | -1): void {
    const add = (): void => {
      inode[what] += by;
    };
    if (inode.kind === "file") this.#space.account(inode, add);
    else add();
  }

  /** Changes the contents of a file, and accounts for its space. */
  change<Result>(file: FileInode, change: (contents: FileContents) => Result): Result {
    const contents = this.contentsOf(file);
    const nowMs = this.#site.wallMs();
    if ((this.#dirty.get(file) ?? nowMs) <= nowMs - writeBackMs) this.sync(file);
    const result = this.#space.account(file, () => change(contents));
    if (this.#space.isOverflowing) this.#site.overflow();
    file.modifiedMs = nowMs;
    file.changedMs = nowMs;
    file.isWritten = true;
    this.tellWatches(file);
    if (!this.#dirty.has(file)) this.#dirty.set(file, file.modifiedMs);
    return result;
  }

  sync(inode: Inode): void {
    if (inode.kind === "file") {
      inode.contents.sync();
      this.#dirty.delete(inode);
    }
    if (inode.kind === "directory") this.#journal.sync(inode);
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
    this.#boots++;
    const durableMs = this.#site.wallMs() - writeBackMs;
    const undone = this.#journal.losePower(random, durableMs);
    for (const naming of undone) this.#name(naming);
    const names = new Set(undone.map(([, name]) => name));
    const losses = names.size === 0 ? [] : [`unsynced names are lost: ${[...names].join(", ")}`];
    const paths = new Map([...this.writtenFiles()].map(({ inode, path }) => [inode, path]));
    for (const [file, sinceMs] of [...this.#dirty]) {
      const fate = sinceMs > durableMs ? this.#space.account(file, () => file.contents.losePower(random)) : "kept";
      if (fate !== "kept" && paths.has(file)) losses.push(`unsynced data of ${paths.get(file)} is ${fate}`);
      this.sync(file);
    }
    return losses;
  }
}
