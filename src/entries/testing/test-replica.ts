import { setTimeout as sleep } from "node:timers/promises";
import { MemoryFiles } from "../../service/host/files/memory-files.ts";
import { pausableTimers } from "../../service/host/timers/timer-source.ts";
import {
  eventText,
  type ReplicaConfiguration,
  type ReplicaServer,
  type ServedService,
  type ServeOptions,
  withOverrides,
} from "../../service/server/index.ts";
import { serve } from "../../service/server/serve.ts";

/** Small, since each replica fills a segment with zeros before its first write. */
const segmentBytes = 256 * 1024;
const heartbeatMs = 50;
/** Interval at which a delayed write checks whether the fault is over. */
const diskPollMs = 2;

/** One replica of a test cluster, through all its restarts. Its disk is in memory. */
export class TestReplica {
  isPaused = false;
  diskDelayMs = 0;
  readonly #files = new MemoryFiles();
  readonly #configuration: ReplicaConfiguration;
  readonly #onFailure: (error: Error) => void;
  #service: ServedService;
  #server: ReplicaServer | null = null;
  /** The last start or stop. The next one waits for it, since both need the lock of the directory. */
  #changing: Promise<unknown> = Promise.resolve();

  constructor(configuration: ReplicaConfiguration, service: ServedService, onFailure: (error: Error) => void) {
    this.#configuration = configuration;
    this.#service = service;
    this.#onFailure = onFailure;
    this.#files.before = () => this.#awaitDisk();
  }

  /** The server, unless the replica is stopped or paused. */
  get active(): ReplicaServer | null {
    return this.isPaused ? null : this.#server;
  }

  /** Starts the replica on its disk, if it is stopped. */
  start(service?: ServedService): Promise<void> {
    return this.#change(async () => {
      if (this.#server !== null) return;
      this.isPaused = false;
      this.#server = await this.#serve(service ?? this.#service);
      this.#service = service ?? this.#service;
    });
  }

  /** Stops the replica. `disconnect` comes first, so that no pending output reaches the others. */
  stop(disconnect: () => void): Promise<void> {
    return this.#change(async () => {
      const server = this.#server;
      this.#server = null;
      disconnect();
      await server?.close();
    });
  }

  /** The fault of the state machine, if this replica runs and reports one. */
  get alarm(): string | null {
    return this.#server?.status().stateFault ?? null;
  }

  #change(change: () => Promise<void>): Promise<void> {
    const changed = this.#changing.then(change);
    this.#changing = changed.catch(() => undefined);
    return changed;
  }

  #serve(service: ServedService): Promise<ReplicaServer> {
    const { member } = this.#configuration;
    const options: ServeOptions = {
      config: this.#configuration,
      // The first replica starts the first election at once.
      raft: { heartbeatMs, startStepMs: member === 0 ? 1 : heartbeatMs },
      storage: { files: this.#files, segmentBytes },
      onEvent: (event) => {
        if (event.kind === "machine failed") process.stderr.write(`replica ${member}: ${eventText(event)}\n`);
        if (event.kind === "diverged") this.#onFailure(new Error(`replica ${member}: ${eventText(event)}`));
      },
      onFailure: (cause) => {
        // A failure during the start needs no handling here, because it rejects the promise of the start.
        if (this.#server === null) return;
        this.#changing = Promise.allSettled([this.#changing, this.#server.close()]);
        this.#server = null;
        this.#onFailure(new Error(`replica ${member} failed: ${cause.message}`, { cause }));
      },
    };
    return serve(service, withOverrides(options, { timers: pausableTimers(() => this.isPaused) }));
  }

  async #awaitDisk(): Promise<void> {
    const startMs = performance.now();
    while (this.#server !== null && (this.isPaused || performance.now() < startMs + this.diskDelayMs))
      await sleep(diskPollMs);
  }
}
