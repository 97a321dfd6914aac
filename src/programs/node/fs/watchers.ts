// Watchers of files report nothing, which is exact until the watched thing changes. That makes the run undecided.
import { EventEmitter } from "node:events";
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { Errno, type Inode } from "../../disk/inode.ts";
import { covers, type Watch } from "../../disk/watches.ts";
import { Hold } from "../../process/event-loop.ts";
import { perProcess, running } from "../../process/simulated-process.ts";
import { abortError, type NodeFunction, refuse, refuserHere, wrongType } from "../patch.ts";
import { inodeAt, type PathLike, pathText, systemCall } from "./descriptors.ts";
import { lookUp } from "./names.ts";

interface WatchOptions {
  readonly persistent?: boolean;
  readonly recursive?: boolean;
  readonly signal?: AbortSignal;
}

const remedy = "watchers work only while nothing changes. Switch the watching off, or poll with fs.stat";

const textOf = (path: PathLike | URL): string => {
  if (path instanceof URL) return fileURLToPath(path);
  if (typeof path !== "string" && !ArrayBuffer.isView(path)) throw wrongType("filename", "string");
  return pathText(path);
};

class Watcher extends EventEmitter {
  readonly #hold = new Hold(running().loop);
  readonly #watches = running().files.watches;
  readonly #watch: Watch;

  constructor(what: string, isAffectedBy: (changed: Inode) => boolean, { persistent = true }: WatchOptions) {
    super();
    const process = running();
    const refuser = refuserHere(what);
    this.#watch = (changed) => {
      if (process.isAlive && isAffectedBy(changed)) refuser.escape(remedy);
    };
    this.#watches.add(this.#watch);
    this.#hold.hasRef = Boolean(persistent);
    this.#hold.isActive = true;
    process.onDispose(() => this.#watches.delete(this.#watch));
  }

  close(): void {
    this.stop("close");
  }

  stop(event = "stop"): void {
    if (!this.#watches.delete(this.#watch)) return;
    this.#hold.isActive = false;
    process.nextTick(() => this.emit(event));
  }

  ref(): this {
    this.#hold.hasRef = true;
    return this;
  }

  unref(): this {
    this.#hold.hasRef = false;
    return this;
  }
}

const watch: NodeFunction = (given, ...rest) => {
  const path = textOf(given);
  const options: WatchOptions = rest.find((one) => typeof one === "object") ?? {};
  const inode = systemCall("watch", path, undefined, () => inodeAt(path));
  const isAffectedBy = (changed: Inode): boolean => covers(inode, changed, options.recursive === true);
  const watcher = new Watcher(`an event of fs.watch for ${path}`, isAffectedBy, options);
  if (options.signal?.aborted) watcher.close();
  options.signal?.addEventListener("abort", () => watcher.close());
  return watcher;
};

/** The promise form. It yields nothing, and ends only by its signal. */
export async function* watchEvents(path: PathLike | URL, options: WatchOptions = {}): AsyncGenerator<never> {
  const watcher: Watcher = watch(path, options);
  await new Promise((closed) => watcher.once("close", closed));
  yield* [];
  throw abortError(options.signal!);
}

/** By absolute path. As on Node, all listeners of a path share one. */
const pollers = perProcess(() => new Map<string, Watcher>());

const newPoller = (path: string, name: string, options: WatchOptions): Watcher => {
  const { files } = running();
  const inode = lookUp(path, true) ?? refuse("fs.watchFile for a missing file", "create the file first");
  // Unlike `fs.watch`, it follows the path: a folder above it may be renamed.
  const hasMoved = (): boolean => {
    try {
      return files.find(path, true).inode !== inode;
    } catch (thrown) {
      if (thrown instanceof Errno) return true;
      throw thrown;
    }
  };
  const isAffectedBy = (changed: Inode): boolean => covers(inode, changed, false) || hasMoved();
  return new Watcher(`an event of fs.watchFile for ${name}`, isAffectedBy, options);
};

const watchFile: NodeFunction = (given, ...rest) => {
  const listener = rest.find((one) => typeof one === "function");
  if (listener === undefined) throw wrongType("listener", "function");
  const path = resolve(textOf(given));
  const poller = pollers().getOrInsertComputed(path, () =>
    newPoller(path, textOf(given), rest.find((one) => typeof one === "object") ?? {}),
  );
  return poller.on("change", listener);
};

const unwatchFile: NodeFunction = (given, listener) => {
  const path = resolve(textOf(given));
  const poller = pollers().get(path);
  if (typeof listener === "function") poller?.off("change", listener);
  else poller?.removeAllListeners("change");
  if (poller?.listenerCount("change") !== 0) return;
  poller.stop();
  pollers().delete(path);
};

export const watchFunctions: { readonly [name: string]: NodeFunction } = { watch, watchFile, unwatchFile };
