import { basename } from "node:path";
import { keyValueMachine, replicatedService, withFiles } from "quorate/machines";
import type { Files } from "quorate/node";
import { type AnyService, nodeFiles, type ReplicaServerOptions } from "#internals";
import type { Moment } from "./replica-ipc.ts";

/** Notices what the storage of a replica process is doing, and freezes the process there if the harness asks. */
export class StorageMoments {
  readonly #onFreeze: () => void;
  #awaited: Moment | null = null;
  /** The number of such moments to let pass, so that the kill doesn't always hit the start of the work. */
  #left = 0;

  constructor(onFreeze: () => void) {
    this.#onFreeze = onFreeze;
  }

  freezeAt(moment: Moment, skipped: number): void {
    this.#awaited = moment;
    this.#left = skipped;
  }

  /** Options with default settings and a plain disk, whose work is observed. */
  observed(options: ReplicaServerOptions, retentionMs: number): ReplicaServerOptions {
    const machine = withFiles((volume): ReturnType<NonNullable<ReturnType<typeof keyValueMachine>["onVolume"]>> => {
      const store = keyValueMachine({ retention: { ms: retentionMs } }).onVolume!(volume);
      const { view, slice, restore } = store.checkpointing;
      return {
        ...store,
        checkpointing: {
          view,
          slice: (...args) => this.#at("a checkpoint", slice(...args)),
          restore: (...args) => this.#at("a restore", restore(...args)),
        },
        maintain: (state) => store.maintain!(state) && this.#at("cleaning", true),
      };
    });
    return {
      ...options,
      service: replicatedService(machine) as AnyService,
      raft: {},
      storage: { files: this.#files() },
    };
  }

  #files(): Files {
    return {
      ...nodeFiles,
      open: (path) =>
        /^\d+r/.test(basename(path)) ? this.#at("receiving files", nodeFiles.open(path)) : nodeFiles.open(path),
      openReader: (path) => {
        const { read, close } = nodeFiles.openReader!(path);
        // Only a transfer reads 64 blocks at once.
        return {
          close,
          read: (offset, length) =>
            length > 65_536 ? this.#at("sending files", read(offset, length)) : read(offset, length),
        };
      },
    };
  }

  #at<T>(moment: Moment, result: T): T {
    if (moment !== this.#awaited || this.#left-- > 0) return result;
    this.#onFreeze();
    process.kill(process.pid, "SIGSTOP");
    return result;
  }
}
