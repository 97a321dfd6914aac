import { setTimeout as sleep } from "node:timers/promises";
import type { Prospect } from "../checkers/index.ts";
import { deadlineUs, extensionFactor, livenessPollUs, prospectOf } from "../simulator/engine/liveness.ts";
import type { Owed } from "../simulator/engine/recorder.ts";
import { type RunResult, traceHeaderOf } from "../simulator/engine/run-input.ts";
import { microseconds } from "../simulator/engine/virtual-time.ts";
import { roundNameOf } from "../simulator/faults/rounds/message-round.ts";
import { UsageError } from "../simulator/index.ts";
import { Relay, type RelayOptions } from "./relay.ts";
import { TraceJudge } from "./trace-judge.ts";
import { TraceMerger } from "./trace-merger.ts";

const pollMs = 20;
/**
 * Limits the wait for messages in transit, for protocols that never stop sending. The wait allows for a chain of this
 * many messages, each delayed by the longest lag of the run.
 */
const lateHopsMax = 10;

/** One run on real processes. */
export interface ProcessRunResult {
  readonly result: RunResult;
  /** Why the run does not count, if the machine was too slow for it. */
  readonly tooSlow: string | undefined;
  /** Why it ended before it could be judged, if a process was lost. */
  readonly lostProcess: string | undefined;
  /** It was stopped from outside. */
  readonly wasCancelled: boolean;
  /** The real time that it took. */
  readonly elapsedMs: number;
  /** The longest real time that a step began after it was due. */
  readonly lagMs: number;
  /** Clients at running processes that had not finished their scripts. */
  readonly unfinishedClients: number;
}

/** Follows a run on real processes, judges its merged trace, and ends it by the simulator's rules. */
class ProcessRun {
  readonly #options: RelayOptions;
  readonly #relay: Relay;
  readonly #merger: TraceMerger;
  readonly #judge: TraceJudge;
  readonly #isCancelled: () => boolean;
  /** The events before this time have been judged. */
  #judgedUs = 0;
  /** The last time at which the relay still had a call or a fault scheduled. */
  #busyUs = 0;
  /** The first time after `#busyUs` at which all messages had arrived, or the wait for them had ended. */
  #settledUs: number | undefined;
  #wasCancelled = false;
  #deliveries = 0;

  constructor(options: RelayOptions, isCancelled: () => boolean) {
    this.#options = options;
    this.#isCancelled = isCancelled;
    this.#merger = new TraceMerger(options.input, options.plan);
    this.#judge = new TraceJudge(options.input, options.plan);
    this.#relay = new Relay(options);
  }

  async run(): Promise<ProcessRunResult> {
    const relay = this.#relay;
    const startedAt = performance.now();
    let result: RunResult;
    let lostProcess: string | undefined;
    try {
      result = await this.#judged();
      lostProcess = relay.lostProcess();
    } finally {
      await relay.close(this.#judgedUs);
    }
    return {
      result,
      lostProcess,
      tooSlow: this.#tooSlow(result),
      wasCancelled: this.#wasCancelled,
      elapsedMs: performance.now() - startedAt,
      lagMs: (relay.timing.lagUs * this.#options.timeScale) / microseconds,
      unfinishedClients: relay.world.workload.scripts.filter(({ over }) => !over).length,
    };
  }

  /**
   * Why the run does not count because the machine was too slow; undefined if it counts. In a synchronous model, any
   * late step invalidates the run. Partial synchrony allows delays for a while, so a safety violation counts, and
   * liveness is judged if the delays did end. But a property that reads the time may assume when they end.
   */
  #tooSlow({ ended, overdue, violations }: Pick<RunResult, "ended" | "overdue" | "violations">): string | undefined {
    const { broken, unstable, overload } = this.#relay.timing;
    const { model, setup } = this.#options.input;
    if (model.timing === "synchronous" && broken !== undefined) return broken;
    const unsafe = violations.filter(({ property }) =>
      setup.properties.every(({ id, kind }) => id !== property || kind === "safety"),
    );
    const deciding = unsafe.length > 0 ? unsafe : violations;
    if (broken !== undefined && deciding.some(({ property }) => this.#judge.timeReaders.has(property))) return broken;
    if (unsafe.length > 0) return undefined;
    // A run with an "eventually always" property always lasts until the liveness timeout.
    const isLong = ended === "patience" && !setup.properties.some(({ lasting }) => lasting);
    return (isLong || overdue.length + violations.length > 0 ? unstable : undefined) ?? overload;
  }

  #isAbandoned(): boolean {
    const tooSlow = this.#tooSlow({ ended: "budget", overdue: [], violations: [] });
    return this.#wasCancelled || (this.#relay.lostProcess() ?? tooSlow) !== undefined;
  }

  get #prospect(): Prospect {
    return { ...prospectOf(this.#relay.world), at: this.#judgedUs / microseconds };
  }

  async #judged(): Promise<RunResult> {
    const { recorder } = this.#judge;
    const { workload, input } = this.#relay.world;
    const ended = await this.#follow(deadlineUs(input.setup, 1), () => this.#isQuiescent());
    // Skip the final checks of an abandoned run: properties would take its undelivered messages for lost ones.
    if (ended === "violated" || this.#isAbandoned()) return this.#result(ended, false);
    const misspelling = ended === "budget" ? undefined : workload.findMisspelling();
    if (misspelling !== undefined) throw new UsageError(misspelling);
    const isJudged = ended !== "budget" && this.#relay.faults.withinTolerance;
    const pending = recorder.finish(this.#prospect, isJudged);
    // As in the simulator, `result.violations` is the recorder's own array, and can still grow.
    const result = this.#result(ended, isJudged);
    const violated = ended === "patience" && pending.length > 0 ? await this.#neverMet(pending) : pending;
    recorder.breach(violated);
    const overdue = pending.filter(({ property }) => violated.every((one) => one.property !== property));
    return { ...result, overdue: [...result.overdue, ...overdue] };
  }

  /** Extends the run, and returns the obligations that are never met; none if that is inconclusive. */
  async #neverMet(pending: readonly Owed[]): Promise<readonly Owed[]> {
    const { recorder } = this.#judge;
    const { setup } = this.#options.input;
    if (this.#relay.timing.unstable !== undefined) return [];
    recorder.close();
    let remaining = pending;
    const ended = await this.#follow(deadlineUs(setup, extensionFactor), () => {
      remaining = recorder.stillOwed(remaining, this.#prospect, false);
      return remaining.length === 0;
    });
    const keepsCalling = this.#relay.calls.lastCallAtUs > deadlineUs(setup, extensionFactor / 2);
    return ended === "budget" || keepsCalling ? [] : recorder.stillOwed(remaining, this.#prospect, true);
  }

  /**
   * Whether the run may end. It first waits for pending messages, since on a busy machine they may arrive after the
   * fault window, and the final check of a property may need them.
   */
  #isQuiescent(): boolean {
    const { isDone, isSilent, nowUs, timing, world } = this.#relay;
    const graceUs = deadlineUs(world.input.setup, 0) + lateHopsMax * timing.lagUs;
    if (!isDone) {
      this.#busyUs = nowUs;
      this.#settledUs = undefined;
    } else if (isSilent || nowUs > this.#busyUs + graceUs) this.#settledUs ??= nowUs;
    const isPast = this.#judgedUs > (this.#settledUs ?? Number.POSITIVE_INFINITY) + livenessPollUs;
    return isPast && !this.#judge.recorder.owes(this.#prospect);
  }

  async #follow(endUs: number, isOver: () => boolean): Promise<RunResult["ended"]> {
    const relay = this.#relay;
    const { recorder, input } = relay.world;
    for (;;) {
      await sleep(pollMs);
      const { isStill } = relay;
      if (this.#judgeUpTo(isStill ? Number.POSITIVE_INFINITY : Math.min(endUs, relay.reachedUs))) return "violated";
      this.#wasCancelled = this.#isCancelled();
      if (this.#isAbandoned()) return "budget";
      if (isStill || isOver()) return "quiet";
      if (this.#judgedUs >= endUs) return "patience";
      if (recorder.processed > input.eventsMax) return "budget";
    }
  }

  /** Checks the events up to a time. Returns whether a violation ends the run. */
  #judgeUpTo(timeUs: number): boolean {
    const { recorder } = this.#judge;
    const before = recorder.violations.length;
    const [thrown] = this.#relay.world.recorder.violations;
    for (const event of this.#relay.takeEvents()) this.#merger.add(event);
    for (let event = this.#merger.next(timeUs); event !== undefined; event = this.#merger.next(timeUs)) {
      this.#judgedUs = event.at * microseconds;
      this.#judge.add(event);
      if (event.kind === "deliver") this.#deliveries++;
      if (thrown !== undefined && this.#merger.idOf(thrown.event) === event.id)
        recorder.fail(thrown.property, thrown.clause);
      if (recorder.violations.length > before) return true;
    }
    this.#judgedUs = Math.max(this.#judgedUs, Math.min(timeUs, this.#relay.nowUs));
    return false;
  }

  #result(ended: RunResult["ended"], judged: boolean): RunResult {
    const { recorder } = this.#judge;
    const { world } = this.#relay;
    return {
      violations: recorder.violations,
      overdue: recorder.undecided,
      hash: 0,
      events: recorder.events,
      deliveries: this.#deliveries,
      hasRounds: recorder.trace!.some(
        ({ kind, data }) => kind === "send" && roundNameOf(data, world.input.setup.roundOf) !== undefined,
      ),
      writes: world.nodes.map(({ syncs }) => syncs),
      durationMs: this.#judgedUs / microseconds,
      windowMs: deadlineUs(world.input.setup, 0) / microseconds,
      ended,
      judged,
      exercised: recorder.exercised(),
      struck: new Map(world.recorder.struck),
      marks: new Map(),
      trace: { header: traceHeaderOf(world.input, world.nodes), events: recorder.trace! },
      plan: this.#options.plan,
    };
  }
}

/** Runs a scenario once on real processes. */
export const runOnProcesses = (options: RelayOptions, isCancelled: () => boolean): Promise<ProcessRunResult> =>
  new ProcessRun(options, isCancelled).run();
