import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { closeSync, existsSync, mkdtempSync, openSync, readdirSync, renameSync, rmSync, symlinkSync } from "node:fs";
import type { Server } from "node:net";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { DirectoryLockedError } from "../errors.ts";
import { holderAt, isCode, type LockHolder, listenAt } from "./lock-socket.ts";

const prefix = "lock-";
const suffix = ".socket";
/** Suffix of a socket that has no listener yet. */
const unfinished = ".new";
/** Maximum length of a socket path including the terminating zero, the smallest limit of all systems. */
const pathBytesMax = 104;
/** Interval and number of checks while waiting for another contender. */
const retryMs = 20;
const attemptsMax = 100;

const namesIn = (directory: string, end: string): string[] =>
  readdirSync(directory).filter((name) => name.startsWith(prefix) && name.endsWith(end));

/** Whether a file in a directory belongs to a lock, held or left by a killed process. */
export const isLockFile = (name: string): boolean =>
  name.startsWith(prefix) && (name.endsWith(suffix) || name.endsWith(unfinished));

const fits = (folder: string): boolean =>
  Buffer.byteLength(join(folder, socketName())) + unfinished.length < pathBytesMax;

/**
 * A path to a directory that is short enough for a socket, since the system silently truncates longer ones. On Linux it
 * is a path of an open descriptor, elsewhere a symbolic link in a temporary folder.
 */
class ShortPath {
  readonly path: string;
  /** Frees the descriptor or link. */
  readonly close: () => void;

  constructor(directory: string) {
    if (fits(directory)) {
      this.path = directory;
      this.close = () => undefined;
    } else if (existsSync("/proc/self/fd")) {
      const descriptor = openSync(directory, "r");
      this.path = `/proc/self/fd/${descriptor}`;
      this.close = onlyOnce(() => closeSync(descriptor));
    } else {
      const folder = mkdtempSync(join(temporaryFolder(), "quorate-"));
      this.path = join(folder, "d");
      this.close = onlyOnce(() => rmSync(folder, { recursive: true, force: true }));
      symlinkSync(resolve(directory), this.path);
    }
  }
}

/** The number of a closed descriptor may already belong to another file, so close it only once. */
const onlyOnce = (close: () => void): (() => void) => {
  let isClosed = false;
  return () => {
    if (!isClosed) close();
    isClosed = true;
  };
};

/** The system's temporary folder, unless its path is too long for a socket in it. */
const temporaryFolder = (): string => (fits(join(tmpdir(), "quorate-XXXXXX", "d")) ? tmpdir() : "/tmp");

const socketName = (): string => `${prefix}${randomBytes(6).toString("hex")}${suffix}`;

/**
 * A lock that is a socket file in the directory, with its holder as the listener. Every process on the same kernel that
 * sees the file can connect to it, in any network namespace. Connections are refused once the holder's process has
 * ended.
 *
 * Each contender first listens on a unique name, then looks for others. So of two simultaneous contenders at least one
 * sees the other; if both do, the lower name wins. Any process may remove a file without a listener, since names are
 * never reused. (A single fixed name would not work: between the check and the removal, another process may have
 * created its own file.) A name becomes visible only once it has a listener.
 */
export class SocketFileLock {
  readonly #directory: string;
  readonly #short: ShortPath;
  readonly #name: string;
  #server: Server | null = null;
  #state: "held" | "trying" = "trying";

  private constructor(directory: string) {
    this.#directory = directory;
    this.#short = new ShortPath(directory);
    this.#name = socketName();
  }

  /**
   * @throws DirectoryLockedError if another process holds the lock; the system error if the directory does not support
   * sockets.
   */
  static async take(directory: string): Promise<SocketFileLock> {
    const lock = new SocketFileLock(directory);
    try {
      await lock.#publish();
      for (let attempt = 0; ; attempt++) {
        const rival = await lock.#rival();
        if (rival === null) break;
        if (!rival.goesFirst || attempt >= attemptsMax)
          throw new DirectoryLockedError(directory, rival.holder.processId);
        await sleep(retryMs);
      }
      lock.#state = "held";
      await lock.#removeDead(unfinished);
      // Close the short path now and not on release, so that a killed process leaves no symbolic link behind.
      lock.#short.close();
      return lock;
    } catch (error) {
      await lock.release();
      throw error;
    }
  }

  /** The process that holds a directory, or tries to; null if there is none. */
  static async holderOf(directory: string): Promise<LockHolder | null> {
    const short = new ShortPath(directory);
    try {
      for (const name of namesIn(directory, suffix)) {
        const holder = await holderAt(join(short.path, name));
        if (holder !== null) return holder;
      }
      return null;
    } finally {
      short.close();
    }
  }

  /** Releases the lock. */
  async release(): Promise<void> {
    rmSync(join(this.#directory, this.#name), { force: true });
    if (this.#server?.listening === true) await once(this.#server.close(), "close");
    this.#short.close();
  }

  async #publish(): Promise<void> {
    const path = join(this.#short.path, this.#name);
    this.#server = await listenAt(path + unfinished, () => this.#state);
    try {
      renameSync(path + unfinished, path);
    } catch (error) {
      // The holder of the lock removed the file, taking it for a leftover of a crash.
      if (isCode(error, "ENOENT")) throw new DirectoryLockedError(this.#directory, null);
      throw error;
    }
  }

  /** Another contender or holder, and whether this process may wait for it to give up; null if there is none. */
  async #rival(): Promise<{ readonly holder: LockHolder; readonly goesFirst: boolean } | null> {
    let waitsFor: LockHolder | null = null;
    for (const [name, holder] of await this.#removeDead(suffix)) {
      if (!holder.isTrying || name < this.#name) return { holder, goesFirst: false };
      waitsFor = holder;
    }
    return waitsFor === null ? null : { holder: waitsFor, goesFirst: true };
  }

  /** Removes the files without a listener. Returns the listeners of the others. */
  async #removeDead(end: string): Promise<Map<string, LockHolder>> {
    const living = new Map<string, LockHolder>();
    for (const name of namesIn(this.#directory, end)) {
      if (name === this.#name) continue;
      const holder = await holderAt(join(this.#short.path, name));
      if (holder === null) rmSync(join(this.#directory, name), { force: true });
      else living.set(name, holder);
    }
    return living;
  }
}
