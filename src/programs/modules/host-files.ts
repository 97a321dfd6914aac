// Code is loaded from the real files. This tells where a host's disk differs from them.
import { Buffer } from "node:buffer";
import { dirname, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { Errno, type FileInode, type Inode, sizeOf } from "../disk/inode.ts";
import { originals, packageFolderOf } from "../disk/originals.ts";
import { outside, running } from "../process/simulated-process.ts";

/** What the running host has at a path. */
export type HostFile = { readonly kind: "original" | "missing" } | { readonly kind: "written"; readonly text: string };

/** Whether a path leads into a real folder that the host has never looked at. Unlike `find`, it copies no folder. */
const isUntouched = (path: string): boolean => {
  let at: Inode | undefined = running().machine.files.find("/", true).inode;
  let folder = "";
  for (const name of path.split("/").slice(1)) {
    if (at?.kind !== "directory") return false;
    if (at.original === folder && !at.entries.has(name)) return true;
    at = at.entries.get(name);
    folder += `/${name}`;
  }
  return false;
};

const inodeAt = (path: string): FileInode | undefined => {
  try {
    const { inode } = running().machine.files.find(path, true);
    return inode?.kind === "file" ? inode : undefined;
  } catch (thrown) {
    if (thrown instanceof Errno) return undefined;
    throw thrown;
  }
};

const isOriginal = (path: string, bytes: Buffer): boolean => {
  try {
    return bytes.equals(outside(() => originals.read(path)));
  } catch {
    // There is no such real file.
    return false;
  }
};

const bytesOf = (inode: FileInode): Buffer => {
  const bytes = Buffer.alloc(sizeOf(inode));
  running().machine.files.contentsOf(inode).read(bytes, 0);
  return bytes;
};

/** The text of a file on the host's disk, if there is one. */
export const textOnHost = (path: string): string | undefined => {
  const inode = inodeAt(path);
  return inode && bytesOf(inode).toString();
};

const lookUp = (path: string): HostFile => {
  if (isUntouched(path)) return { kind: "original" };
  const inode = inodeAt(path);
  if (inode === undefined) return { kind: "missing" };
  if (inode.original?.path === path) return { kind: "original" };
  const bytes = bytesOf(inode);
  return isOriginal(path, bytes) ? { kind: "original" } : { kind: "written", text: bytes.toString() };
};

/** If the file belongs to a package outside of the project, the host first gets a copy of that package. */
export const hostFileAt = (path: string): HostFile => {
  const file = lookUp(path);
  if (file.kind !== "missing") return file;
  running().machine.files.mount(outside(() => packageFolderOf(dirname(path))));
  return lookUp(path);
};

/** The file that a relative or absolute specifier names on the host's disk, with one of these endings. */
export const resolveOnHost = (specifier: string, importer: string, endings: readonly string[]): string | undefined => {
  const text = specifier.startsWith("file:") ? fileURLToPath(specifier) : specifier;
  if (!/^\.{0,2}\//.test(text)) return undefined;
  const path = resolve(dirname(importer), text);
  return endings.map((ending) => path + ending).find((candidate) => inodeAt(candidate) !== undefined);
};
