// `opendir` has a binding of its own, which Node doesn't let other code reach.
import { Dir, Dirent } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { maybePooled, type NodeFunction, pooledPromise, wrongType } from "../patch.ts";
import { inPool, promiseInPool } from "./call-forms.ts";
import { pathText, systemCall } from "./descriptors.ts";
import { encoded, foldersAt } from "./names.ts";
import { direntTypeOf } from "./stats.ts";

const asynchronously = (work: () => unknown, done?: NodeFunction): unknown =>
  done === undefined ? pooledPromise(work) : maybePooled(work)(done);

/** What `opendir` gives: the entries as they were when it was called. */
class Directory {
  readonly #path: string;
  /** In reverse. Undefined once it is closed. */
  #entries: unknown[] | undefined;

  constructor(path: string, entries: readonly unknown[]) {
    this.#path = path;
    this.#entries = entries.toReversed();
  }

  get path(): string {
    return this.#path;
  }

  readSync(): unknown {
    if (this.#entries === undefined)
      throw Object.assign(new Error("Directory handle was closed"), { code: "ERR_DIR_CLOSED" });
    return this.#entries.pop() ?? null;
  }

  closeSync(): void {
    this.readSync();
    this.#entries = undefined;
  }

  read(done?: NodeFunction): unknown {
    return asynchronously(() => this.readSync(), done);
  }

  close(done?: NodeFunction): unknown {
    return asynchronously(() => this.closeSync(), done);
  }

  async *entries(): AsyncGenerator<unknown> {
    try {
      for (let entry = await this.read(); entry !== null; entry = await this.read()) yield entry;
    } finally {
      await this.close();
    }
  }

  static {
    function dispose(this: Directory): void {
      this.#entries = undefined;
    }
    const { prototype } = Directory;
    Object.assign(prototype, { [Symbol.asyncIterator]: prototype.entries });
    for (const name of [Symbol.dispose, Symbol.asyncDispose])
      Object.defineProperty(prototype, name, { value: dispose, writable: true, configurable: true });
    Object.setPrototypeOf(prototype, Dir.prototype);
  }
}

const opendirSync: NodeFunction = (given, options) => {
  const path = given instanceof URL ? fileURLToPath(given) : pathText(given);
  const { encoding, recursive = false } = typeof options === "string" ? { encoding: options } : (options ?? {});
  const dirents = systemCall("opendir", path, undefined, () => foldersAt(path, recursive)).flatMap(
    ({ folder, entries }) =>
      entries.map(([name, inode]) =>
        Reflect.construct(Dirent, [encoded(name, encoding), direntTypeOf(inode), folder ? join(path, folder) : path]),
      ),
  );
  return new Directory(path, dirents);
};

const opendir: NodeFunction = (...args) => {
  const done = args.pop();
  if (typeof done !== "function") throw wrongType("callback", "function");
  inPool(() => opendirSync(...args), done);
};

export const directoryFunctions: { readonly [name: string]: NodeFunction } = { opendir, opendirSync };

/** The form with a promise. */
export const openDirectory: NodeFunction = (...args) => promiseInPool(() => opendirSync(...args));
