import { createHash } from "node:crypto";
import { once } from "node:events";
import { realpathSync, statSync } from "node:fs";
import type { Server } from "node:net";
import { isError } from "../../../model/plain/realm.ts";
import { DirectoryLockedError } from "../errors.ts";
import { holderAt, isCode, listenAt } from "./lock-socket.ts";
import { SocketFileLock } from "./socket-file-lock.ts";

/**
 * The name of a socket that serves as a lock without a file. The kernel removes it when its process ends. On Linux it
 * is an abstract socket named after the directory's inode, so that two paths to one directory share a lock. On Windows
 * it is a named pipe. Null on other platforms.
 */
const nameOf = (directory: string): string | null => {
  if (process.platform === "linux") {
    const { dev, ino } = statSync(directory);
    return `\0quorate-directory-${dev}-${ino}`;
  }
  if (process.platform !== "win32") return null;
  const digest = createHash("sha256").update(realpathSync(directory)).digest("hex").slice(0, 32);
  return `\\\\.\\pipe\\quorate-directory-${digest}`;
};

const listen = async (directory: string, name: string): Promise<Server> => {
  for (let attempt = 0; ; attempt++) {
    try {
      return await listenAt(name, () => "held");
    } catch (error) {
      if (!isCode(error, "EADDRINUSE", "EACCES")) throw error;
      const holder = await holderAt(name);
      if (holder !== null || attempt > 0) throw new DirectoryLockedError(directory, holder?.processId ?? null);
    }
  }
};

/** The process that holds a directory: null if it is unknown, undefined if there is none. */
export const holderOfDirectory = async (directory: string): Promise<number | null | undefined> => {
  const name = nameOf(directory);
  const holder =
    (name === null ? null : await holderAt(name)) ??
    (process.platform === "win32" ? null : await SocketFileLock.holderOf(directory));
  return holder === null ? undefined : holder.processId;
};

/**
 * Holds a data directory until it is released or the process ends in any way. On Linux this takes two sockets. An
 * abstract socket is atomic, but only visible in its own network namespace. A socket file in the directory is visible
 * to all processes on the kernel that share the directory, including containers with their own network.
 */
export class DirectoryLock {
  /** Why no socket file could be created. Then processes in other network namespaces do not notice the lock. */
  readonly narrow: Error | null;
  readonly #server: Server | null;
  readonly #file: SocketFileLock | null;

  private constructor(server: Server | null, file: SocketFileLock | null, narrow: Error | null) {
    this.#server = server;
    this.#file = file;
    this.narrow = narrow;
  }

  /** @throws DirectoryLockedError if the directory is held already, by this process or another one. */
  static async take(directory: string): Promise<DirectoryLock> {
    const name = nameOf(directory);
    const server = name === null ? null : await listen(directory, name);
    if (process.platform === "win32") return new DirectoryLock(server, null, null);
    try {
      return new DirectoryLock(server, await SocketFileLock.take(directory), null);
    } catch (error) {
      // Some file systems do not support sockets.
      if (server !== null && !(error instanceof DirectoryLockedError) && isError(error))
        return new DirectoryLock(server, null, error);
      server?.close();
      throw error;
    }
  }

  /** Releases the lock. */
  async release(): Promise<void> {
    await this.#file?.release();
    if (this.#server?.listening === true) await once(this.#server.close(), "close");
  }
}
