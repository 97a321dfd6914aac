import { Buffer } from "node:buffer";
import { constants } from "node:fs";
import type { FileContents } from "./file-contents.ts";

interface Common {
  readonly number: number;
  permissions: number;
  links: number;
  /** The number of its descriptors. */
  opens: number;
  readonly bornMs: number;
  accessedMs: number;
  modifiedMs: number;
  /** Its `ctime`, which a program can't set. */
  changedMs: number;
}

export interface FileInode extends Common {
  readonly kind: "file";
  readonly contents: FileContents;
  /** The real file that it began as a copy of, until its bytes are needed. */
  original?: { readonly path: string; readonly size: number } | undefined;
  /** Whether a program has changed it. */
  isWritten?: boolean;
}

export interface DirectoryInode extends Common {
  readonly kind: "directory";
  readonly entries: Map<string, Inode>;
  /** The real folder that it began as a copy of, until its entries are needed. */
  original?: string | undefined;
}

/** What is written to it is dropped, or becomes the program's output. Only `zero` and `random` have bytes to read. */
export interface DeviceInode extends Common {
  readonly kind: "device";
  readonly device: "null" | "output" | "zero" | "random";
}

export type Inode =
  | DeviceInode
  | FileInode
  | DirectoryInode
  | (Common & { readonly kind: "symlink"; readonly target: string })
  | (Common & { readonly kind: "socket" });

export const typeBits: { readonly [Kind in Inode["kind"]]: number } = {
  file: constants.S_IFREG,
  directory: constants.S_IFDIR,
  symlink: constants.S_IFLNK,
  device: constants.S_IFCHR,
  socket: constants.S_IFSOCK,
};

export const sizeOf = (inode: Inode): number => {
  if (inode.kind === "file") return inode.original?.size ?? inode.contents.size;
  return inode.kind === "symlink" ? Buffer.byteLength(inode.target) : inode.kind === "directory" ? 4_096 : 0;
};

/** A system call has failed. The layer above turns it into Node's error, with the call and its path. */
export class Errno {
  readonly code: string;

  constructor(code: string) {
    this.code = code;
  }
}

export const fail = (code: string): never => {
  throw new Errno(code);
};
