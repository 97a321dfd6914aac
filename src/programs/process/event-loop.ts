import type { Random } from "./random.ts";
import { type Task, TaskQueue } from "./task-queue.ts";

/** A program that only ever waits for the next turn gets this many turns for each `busyTurnUs` of virtual time. */
const turnsMax = 64;
const busyTurnUs = 1_000;
/** Before one in this many turns with immediates, a little time passes, so that input can overtake them. */
const slowTurnEvery = 8;

/** The event loop of one process, in virtual time: its clock, timers, immediates, and what keeps it alive. */
export class EventLoop {
  /** The number of timers, sockets and requests that keep the process alive. */
  holds = 0;
  /** If it is set, it has the pending timers that don't repeat. */
  timeouts: Map<Hold, { readonly dueUs: number; readonly delayMs: number }> | undefined;
  readonly #machineUs: () => number;
  readonly #random: Random;
  readonly #timers = new TaskQueue();
  #immediates: Task[] = [];
  #immediatesDueUs = 0;
  #localUs = 0;
  #pausedUntilUs = 0;
  #isBeforePoll = false;
  /** What the kernel has reported during a pause. */
  readonly #input: (() => void)[] = [];

  constructor(machineUs: () => number, random: Random) {
    this.#machineUs = machineUs;
    this.#random = random;
  }

  /** The process's time. It is ahead of the machine's if the process has been busy. */
  get nowUs(): number {
    this.#localUs = Math.max(this.#localUs, this.#machineUs());
    return this.#localUs;
  }

  /** How far the process's time is ahead of the machine's. */
  get aheadUs(): number {
    return this.nowUs - this.#machineUs();
  }

  /** Lets time pass within a callback. Each reading of a clock does, so that a busy wait ends. */
  spend(us: number): number {
    this.#localUs = this.nowUs + us;
    return this.#localUs;
  }

  after(delayUs: number, work: () => void): Task {
    return this.#timers.add(this.nowUs + delayUs, work);
  }

  soon(work: () => void): Task {
    const task = { work };
    this.#immediates.push(task);
    return task;
  }

  timersDueBy(untilUs: number): readonly number[] {
    return this.#timers.timesUpTo(untilUs);
  }

  /**
   * The running callback, or batch of immediates, still ends. A process that is stopped while it waits runs its timers
   * first afterwards. One that is stopped just before it polls reads its input first.
   */
  pauseUntil(untilUs: number, isBeforePoll: boolean): void {
    this.#isBeforePoll = isBeforePoll;
    this.#pausedUntilUs = Math.max(this.#pausedUntilUs, untilUs);
  }

  get isPaused(): boolean {
    return this.#machineUs() < this.#pausedUntilUs;
  }

  /** Handles an event of the kernel: now, or after a pause. `work` must enter the process itself. */
  poll(work: () => void): void {
    if (this.isPaused || this.#input.length > 0) this.#input.push(work);
    else work();
  }

  /** When the loop has work next, or Infinity. */
  get nextUs(): number {
    if (this.#immediates.length > 0) return Math.max(this.#pausedUntilUs, this.#immediatesDueUs);
    return Math.max(this.#pausedUntilUs, this.#input.length > 0 ? 0 : this.#timers.nextUs);
  }

  /** Runs all that is due, in Node's order: the immediates of the callback that has just run come before any timer. */
  turn(run: (work: () => void) => void, isAlive: () => boolean): void {
    const mayRun = (): boolean => isAlive() && !this.isPaused;
    for (let turns = 0; mayRun(); turns++) {
      if (this.#immediates.length > 0 && !this.#runImmediates(run, turns)) return;
      const nowUs = this.#machineUs();
      const skipsTimers = this.#isBeforePoll && !this.isPaused;
      if (skipsTimers) this.#isBeforePoll = false;
      if (this.#immediates.length === 0 && this.nextUs > nowUs) return;
      while (!skipsTimers && mayRun() && this.#timers.nextUs <= nowUs) run(this.#timers.take(nowUs)!);
      while (mayRun() && this.#input.length > 0) this.#input.shift()!();
    }
  }

  /** Returns false if the immediates have to wait. */
  #runImmediates(run: (work: () => void) => void, turns: number): boolean {
    const nowUs = this.#machineUs();
    const isBusy = turns >= turnsMax || this.aheadUs > busyTurnUs;
    if (this.#immediatesDueUs === 0 && isBusy) this.#immediatesDueUs = Math.max(nowUs + busyTurnUs, this.nowUs);
    else if (this.#immediatesDueUs === 0 && this.#random.below(slowTurnEvery) === 0)
      this.#immediatesDueUs = nowUs + 1 + this.#random.below(50);
    if (this.#immediatesDueUs > nowUs) return false;
    const batch = this.#immediates;
    this.#immediates = [];
    this.#immediatesDueUs = 0;
    for (const task of batch) if (task.work !== null) run(task.work);
    return true;
  }
}

/** Keeps a loop alive while it is both active and referenced, as a handle of libuv does. */
export class Hold {
  readonly #loop: EventLoop;
  #isActive = false;
  #hasRef = true;

  constructor(loop: EventLoop) {
    this.#loop = loop;
  }

  get hasRef(): boolean {
    return this.#hasRef;
  }

  set hasRef(hasRef: boolean) {
    if (this.#isActive) this.#loop.holds += Number(hasRef) - Number(this.#hasRef);
    this.#hasRef = hasRef;
  }

  set isActive(isActive: boolean) {
    if (this.#hasRef) this.#loop.holds += Number(isActive) - Number(this.#isActive);
    this.#isActive = isActive;
  }
}
