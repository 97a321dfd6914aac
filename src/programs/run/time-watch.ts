// Tells a test that is stuck from one that only sleeps.
import type { EventId } from "../../model/index.ts";
import type { BoxEngine } from "../../tools/simulator/engine/black-box.ts";
import type { SimulatedProcess } from "../process/simulated-process.ts";
import type { Calls } from "./calls.ts";
import type { Faults } from "./faults.ts";
import type { Machine } from "./machine.ts";
import { withPlace } from "./texts.ts";

/** What the watch needs of its run. */
export interface WatchSite {
  readonly engine: BoxEngine;
  /** The host of the test. */
  readonly machine: Machine;
  readonly calls: Calls;
  readonly faults: Faults;
  readonly timeoutMs: number;
  stuck(clause: string, marked: readonly EventId[]): void;
}

/** Sleeps excuse a test for this long after a call. Otherwise a library's timers could keep a stuck test going forever. */
const sleepHoursMax = 2;

export class TimeWatch {
  readonly #site: WatchSite;
  #lookedAtUs = 0;

  constructor(site: WatchSite) {
    this.#site = site;
  }

  /** The test makes a request, or looks at a host. */
  looked(): void {
    this.#lookedAtUs = this.#site.engine.nowUs();
  }

  /** Keeps the test's process alive, and ends the run if a call or the test takes too long. */
  start(test: SimulatedProcess): void {
    test.loop.holds++;
    test.loop.timeouts = new Map();
    this.#site.calls.noteActivity();
    this.#check(test);
  }

  #check(test: SimulatedProcess): void {
    const { engine, machine, calls, faults, timeoutMs, stuck } = this.#site;
    const [oldest] = calls.pending.keys();
    const nowUs = engine.nowUs();
    const leftUs = Math.max(oldest?.atUs ?? calls.activeAtUs, faults.lastEndUs) + timeoutMs * 1_000 - nowUs;
    if (leftUs > 0) return void machine.after(Math.ceil(leftUs), () => this.#check(test));
    const within = `within ${timeoutMs / 1_000} s (timeoutMs)`;
    if (oldest !== undefined)
      return stuck(withPlace(`${oldest.text} does not end ${within}`, oldest.origin), [oldest.event]);
    const wakesAtUs = this.#endOfSleepUs(test);
    if (wakesAtUs === undefined) return stuck(`the test neither ends nor makes a call ${within}`, []);
    if (nowUs - calls.begunAtUs > sleepHoursMax * 3_600_000_000)
      return stuck(`the test neither ends nor makes a call within ${sleepHoursMax} hours, and only sets timers`, []);
    calls.noteActivity(Math.max(0, wakesAtUs - nowUs));
    this.#check(test);
  }

  /** When the test wakes up, if it sleeps: it has one long timer, or short ones between which it doesn't poll. */
  #endOfSleepUs({ loop }: SimulatedProcess): number | undefined {
    const longMs = this.#site.timeoutMs / 2;
    const timers = [...loop.timeouts!].flatMap(([{ hasRef }, timer]) => (hasRef ? timer : []));
    const byTime = timers.sort((one, other) => one.dueUs - other.dueUs);
    const [first] = byTime;
    const isQuiet = first !== undefined && first.dueUs - this.#lookedAtUs > longMs * 1_000;
    return (isQuiet ? first : byTime.find(({ delayMs }) => delayMs > longMs))?.dueUs;
  }
}
