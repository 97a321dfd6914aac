import { Dir } from "node:fs";
import { maybePooled, type NodeFunction, pooledPromise } from "../patch.ts";

const asynchronously = (work: () => unknown, done?: NodeFunction): unknown =>
  done === undefined ? pooledPromise(work) : maybePooled(work)(done);

/** What `opendir` gives: the entries as they were when it was called. */
export class Directory {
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
