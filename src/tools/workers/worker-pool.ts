import { Worker, type WorkerOptions } from "node:worker_threads";
import { pulseBeat, pulseState, pulseWords, stateLoading, stateUntimed } from "../searches/pulse.ts";

/** Shared memory for one task, initialised to 0. */
export const makePulse = (): Int32Array => new Int32Array(new SharedArrayBuffer(4 * pulseWords));

/** Why a worker was lost. */
export type WorkerLoss = "silent" | "stalled" | "exited" | "failed" | "memory";

/** A worker exited, or was terminated, before it answered. The pool starts a new one for the next task. */
export class WorkerLostError extends Error {
  override readonly name: string = "WorkerLostError";
  /** Identifies this class where `instanceof` does not work, as for errors from a worker. */
  readonly code: "WORKER_LOST" = "WORKER_LOST";
  readonly reason: WorkerLoss;
  /** What a silent worker was doing, if known. */
  readonly place: string | undefined;

  constructor(reason: WorkerLoss, message: string, options?: ErrorOptions & { readonly place?: string | undefined }) {
    super(message, options);
    this.reason = reason;
    this.place = options?.place;
  }
}

/** How a task is supervised. */
export interface TaskOptions {
  /**
   * Maximum CPU time without a heartbeat, counted from the first heartbeat. After it, the worker is terminated as
   * silent. A busy machine may give the worker little CPU time, so it is also terminated, as stalled, after several
   * times as much wall-clock time.
   */
  readonly silenceMsMax: number;
  readonly pulse?: Int32Array;
  /** Finds out what a silent worker is doing, before it is terminated. */
  readonly locate?: (threadId: number) => Promise<string | undefined>;
  /** Receives notes that the task sends before its answer. */
  readonly onNote?: (note: unknown) => void;
}

/** The message that starts a task. */
export interface TaskMessage {
  readonly input: unknown;
  readonly pulse: Int32Array;
}

/** A message from a worker. */
export type TaskReply =
  | { readonly kind: "warning"; readonly message: string; readonly code: string }
  | { readonly kind: "note"; readonly note: unknown }
  | { readonly kind: "answer"; readonly answer: unknown };

interface Task {
  readonly input: unknown;
  readonly options: TaskOptions;
  readonly pulse: Int32Array;
  readonly resolve: (answer: unknown) => void;
  readonly reject: (error: Error) => void;
}

interface Member {
  readonly worker: Worker;
  task: Task | null;
  beat: number;
  heardAt: number;
  /** CPU time since `heardAt`. */
  computedMs: number;
  /** Whether it has started its task. Starting a thread takes long on a busy machine and does not count as silence. */
  hasBegun: boolean;
  /** It is about to be terminated. */
  isSilent: boolean;
}

const warned = new Set<string>();

/** Workers run the same code, so each of them sends the same warnings. */
const warnOnce = (message: string, code: string): void => {
  if (!warned.has(message)) process.emitWarning(message, { code });
  warned.add(message);
};

const lookEveryMs = 25;
/**
 * The limit on wall-clock time, as a multiple of the allowed CPU time. It is generous, since a busy machine may give
 * this process little CPU time.
 */
const stallFactor = 20;
/** Time for a worker to start its task. */
const beginMsMax = 60_000;
/** The least CPU time for loading. It includes this package's own modules, which a short limit is not meant for. */
export const loadMsMin = 5_000;

/**
 * Workers that run one task at a time. A worker that stays silent, exits or fails is replaced. Its task is rejected
 * with a WorkerLostError; other tasks are not affected.
 */
export class WorkerPool {
  readonly #script: URL;
  readonly #options: WorkerOptions;
  readonly #size: number;
  readonly #members = new Set<Member>();
  readonly #waiting: Task[] = [];
  #watch: NodeJS.Timeout | null = null;
  #closed = false;
  #lookedAt = 0;
  #cpuBefore: NodeJS.CpuUsage = process.cpuUsage();

  constructor(script: URL, size: number, options: WorkerOptions = {}) {
    this.#script = script;
    this.#size = size;
    this.#options = options;
  }

  /** Runs a task as soon as a worker is free. */
  run(input: unknown, options: TaskOptions): Promise<unknown> {
    return new Promise((resolve, reject) => {
      if (this.#closed) return reject(new WorkerLostError("exited", "the pool is closed"));
      this.#waiting.push({ input, options, pulse: options.pulse ?? makePulse(), resolve, reject });
      this.#assign();
    });
  }

  /** Terminates all workers. Unfinished tasks are rejected. */
  async close(): Promise<void> {
    this.#closed = true;
    if (this.#watch !== null) clearInterval(this.#watch);
    this.#watch = null;
    for (const task of this.#waiting.splice(0)) task.reject(new WorkerLostError("exited", "the pool was closed"));
    await Promise.all([...this.#members].map((member) => this.#lose(member, "exited", "the pool was closed")));
  }

  #assign(): void {
    while (this.#waiting.length > 0) {
      const member = [...this.#members].find(({ task }) => task === null) ?? this.#hire();
      if (member === undefined) return;
      const task = this.#waiting.shift()!;
      member.task = task;
      member.heardAt = performance.now();
      member.computedMs = 0;
      member.hasBegun = false;
      member.beat = Atomics.load(task.pulse, pulseBeat);
      member.worker.ref();
      member.worker.postMessage({ input: task.input, pulse: task.pulse } satisfies TaskMessage);
      this.#watch ??= this.#beginWatch();
    }
  }

  #hire(): Member | undefined {
    if (this.#members.size >= this.#size) return undefined;
    const worker = new Worker(this.#script, this.#options);
    const member: Member = { worker, task: null, beat: 0, heardAt: 0, computedMs: 0, hasBegun: false, isSilent: false };
    this.#members.add(member);
    worker.on("message", (reply: TaskReply) => this.#hear(member, reply));
    worker.on("error", (error: Error & { readonly code?: string }) => {
      const reason = error.code === "ERR_WORKER_OUT_OF_MEMORY" ? "memory" : "failed";
      this.#lose(member, reason, error.message, { cause: error }).catch(() => {});
    });
    worker.on("exit", (code) => {
      this.#lose(member, "exited", `the worker exited with code ${code}`).catch(() => {});
    });
    return member;
  }

  #hear(member: Member, reply: TaskReply): void {
    const { task } = member;
    member.heardAt = performance.now();
    if (reply.kind === "warning") return warnOnce(reply.message, reply.code);
    if (task === null) return;
    if (reply.kind === "note") return task.options.onNote?.(reply.note);
    member.task = null;
    // An idle worker must not keep the process alive.
    member.worker.unref();
    task.resolve(reply.answer);
    this.#assign();
    this.#rest();
  }

  async #lose(
    member: Member,
    reason: WorkerLoss,
    message: string,
    more: { readonly cause?: Error; readonly place?: string | undefined } = {},
  ): Promise<void> {
    if (!this.#members.has(member)) return;
    this.#members.delete(member);
    member.task?.reject(new WorkerLostError(reason, message, more));
    member.task = null;
    this.#rest();
    const ended = member.worker.terminate();
    if (!this.#closed) this.#assign();
    await ended;
  }

  #beginWatch(): NodeJS.Timeout {
    this.#lookedAt = performance.now();
    this.#cpuBefore = process.cpuUsage();
    return setInterval(() => this.#look(), lookEveryMs);
  }

  #look(): void {
    const now = performance.now();
    const computedMs = this.#computedSince(now);
    for (const member of this.#members) {
      const { task } = member;
      if (task === null || member.isSilent) continue;
      // This is read first, because a task beats before it changes its state.
      const state = Atomics.load(task.pulse, pulseState);
      const beat = Atomics.load(task.pulse, pulseBeat);
      if (beat !== member.beat || state === stateUntimed) {
        member.beat = beat;
        member.heardAt = now;
        member.computedMs = 0;
        member.hasBegun = true;
        continue;
      }
      member.computedMs += computedMs;
      const silenceMsMax = Math.max(task.options.silenceMsMax, state === stateLoading ? loadMsMin : 0);
      const reason = this.#lossOf(member, silenceMsMax, now - member.heardAt);
      if (reason !== null) this.#endSilent(member, task, reason).catch(() => {});
    }
  }

  async #endSilent(member: Member, { options }: Task, reason: WorkerLoss): Promise<void> {
    member.isSilent = true;
    const place = await options.locate?.(member.worker.threadId);
    await this.#lose(member, reason, `no heartbeat for ${options.silenceMsMax} ms`, { place });
  }

  /** CPU time per busy worker since the last check, at most the time that has passed. */
  #computedSince(now: number): number {
    const { user, system } = process.cpuUsage(this.#cpuBefore);
    this.#cpuBefore = process.cpuUsage();
    const passed = now - this.#lookedAt;
    this.#lookedAt = now;
    const busy = [...this.#members].filter(({ task }) => task !== null).length;
    return Math.min(passed, (user + system) / 1_000 / Math.max(1, busy));
  }

  #lossOf({ hasBegun, computedMs }: Member, silenceMsMax: number, silentMs: number): "silent" | "stalled" | null {
    if (!hasBegun) return silentMs > Math.max(beginMsMax, silenceMsMax) ? "silent" : null;
    if (computedMs > silenceMsMax) return "silent";
    return silentMs > stallFactor * silenceMsMax ? "stalled" : null;
  }

  /** Stops supervising when all workers are idle, since the timer would keep the process alive. */
  #rest(): void {
    if (this.#watch === null || [...this.#members].some(({ task }) => task !== null)) return;
    clearInterval(this.#watch);
    this.#watch = null;
  }
}
