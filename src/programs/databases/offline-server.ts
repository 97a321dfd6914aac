import { epochMs } from "../../tools/simulator/engine/node-clock.ts";
import type { Exit } from "../system.ts";
import type { Supervisor } from "./supervisor.ts";

/** The server's clock starts this long before that of any run, so `init` sees nearly the same time. */
const leadUs = 10_000_000;

/** The real time that a server may take for one step of its start, and for one statement of `init`. */
const startSecondsMax = 10;
export const initSecondsMax = 600;

/** One start of a server outside of any run, to prepare its data. Its time passes only in `waitUntil`. */
export class OfflineServer {
  readonly #supervisor: Supervisor;
  #nowUs = 0;
  #exit: Exit | undefined;
  #isStuck = false;
  #secondsMax = startSecondsMax;

  constructor(supervisor: Supervisor, seed: number) {
    this.#supervisor = supervisor;
    try {
      this.#start(seed);
    } catch (thrown) {
      throw new Error(`does not start: it ${(thrown as Error).message}`);
    }
  }

  #start(seed: number): void {
    this.#supervisor.start({
      seed,
      syncUsMax: 1,
      secondsMax: () => this.#secondsMax,
      nowUs: () => this.#nowUs,
      wallOffsetUs: () => epochMs * 1_000 - leadUs,
      exited: (exit) => {
        this.#exit = exit;
      },
    });
    // It has started by then.
    this.waitUntil(() => this.#supervisor.nextUs > 1e6);
    if (this.#exit !== undefined) throw new Error("exits at once");
  }

  /** From now on the server does the user's work, which may take long. */
  beginInit(): void {
    this.#secondsMax = initSecondsMax;
  }

  waitUntil(isDone: () => boolean): void {
    while (this.#exit === undefined && !isDone() && !this.#isStuck) {
      this.#isStuck = this.#supervisor.nextUs > leadUs;
      if (!this.#isStuck) this.#nowUs = this.#supervisor.nextUs;
      this.#supervisor.tick();
    }
    this.check();
  }

  /** Throws if the server has failed. */
  check(): void {
    if (this.#isStuck)
      throw new Error(
        `needs over ${leadUs / 1e6} virtual seconds for init: remove its waits, or load its rows with COPY`,
      );
    if (this.#exit !== undefined && this.#exit.code !== 0) throw new Error("exits with an error");
    this.#supervisor.check();
  }

  /** Shuts it down cleanly, so that no run begins with a recovery. */
  stop(): void {
    this.#supervisor.signal("SIGINT");
    this.waitUntil(() => false);
  }
}
