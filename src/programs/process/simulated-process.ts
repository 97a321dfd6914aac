/*
 * All processes share one thread and one realm. `current` says whose code is running, and every patched function of
 * Node asks it. After each callback, the queues of ticks and microtasks are drained. They are therefore empty between
 * callbacks, and no process can run while another one is current.
 */
import { AsyncResource } from "node:async_hooks";
import { EventEmitter } from "node:events";
import { constants } from "node:os";
import { inspect } from "node:util";
import type { FileSystem } from "../disk/file-system.ts";
import { drainQueues } from "../node/node-internals.ts";
import type { Exit } from "../system.ts";
import { EventLoop } from "./event-loop.ts";
import type { Command, MachineSite } from "./machine-site.ts";
import { Random } from "./random.ts";

export const current: { process: SimulatedProcess | null } = { process: null };

/** The process whose code is running. */
export const running = (): SimulatedProcess => current.process!;

/** Runs work with Node's real functions. */
export const outside = <Result>(work: () => Result): Result => {
  const { process } = current;
  current.process = null;
  try {
    return work();
  } finally {
    current.process = process;
  }
};

/** State that each process has for itself. The returned function creates it on first use. */
export const perProcess = <State>(create: (process: SimulatedProcess) => State): (() => State) => {
  return () => {
    const process = running();
    if (!process.locals.has(create)) process.locals.set(create, create(process));
    return process.locals.get(create) as State;
  };
};

/** Unwinds the stack of a process that has ended. If the program catches it, nothing that it does has an effect. */
const ended: Error = Object.freeze(new Error("the process has ended"));

const asError = (reason: unknown): unknown =>
  typeof reason === "object" && reason !== null && Object.hasOwn(reason, "stack")
    ? reason
    : Object.assign(new Error(`A promise was rejected with ${inspect(reason)}, and has no handler`), {
        code: "ERR_UNHANDLED_REJECTION",
      });

const harmlessSignals: ReadonlySet<string> = new Set([
  "SIGCHLD",
  "SIGCONT",
  "SIGPIPE",
  "SIGURG",
  "SIGUSR1",
  "SIGWINCH",
]);
const stoppingSignals: ReadonlySet<string> = new Set(["SIGSTOP", "SIGTSTP", "SIGTTIN", "SIGTTOU"]);
/** Node's exit code if the event loop runs empty during a top-level `await`. */
const unsettledExitCode = 13;

/** An exit within this time after an uncaught exception is taken for its consequence. */
export const shutdownUsMax = 30_000_000;

/** The longest time that other work of the thread pool takes. */
const poolUsMax = 500;

/** A program that has caught the end of its process this often is taken to retry in a loop. */
const unwindingsMax = 100;

/** One start of a program, from its first line to its exit. */
export class SimulatedProcess {
  readonly machine: MachineSite;
  readonly command: Command;
  readonly loop: EventLoop;
  /** For the program itself. The simulation has `timing`, so that a new draw in one doesn't change the other. */
  readonly random: Random;
  readonly timing: Random;
  /** The program's `process`. */
  readonly events: EventEmitter & { exitCode?: number | string | undefined } = new EventEmitter();
  readonly locals: Map<unknown, unknown> = new Map();
  readonly startedAtUs: number;
  /** The file system that `node:fs` uses: that of the process's own host, or of another host during `sim.onDisk`. */
  files: FileSystem;
  folder: string;
  descriptors = 0;
  umask = 0o022;
  /** Its first file is an ES module that has not run to its end. */
  isLoading = false;
  isAlive = true;
  /** Runs after each callback and its microtasks, while the process is still current. */
  afterCallback: (() => void) | undefined;
  #isExiting = false;
  /** The latest uncaught exception or rejection that a listener of the program has taken. */
  #taken: { readonly error: unknown; readonly atUs: number } | undefined;
  #unwindings = 0;
  readonly #scope = new AsyncResource("Process", { requireManualDestroy: true });
  readonly #cleanups: (() => void)[] = [];

  constructor(machine: MachineSite, command: Command) {
    this.machine = machine;
    this.command = command;
    this.files = machine.files;
    this.folder = command.folder;
    this.random = new Random(command.seed);
    this.timing = new Random(this.random.word());
    this.loop = new EventLoop(() => machine.nowUs(), this.timing);
    this.startedAtUs = machine.nowUs();
  }

  /** Runs one callback of the event loop, and all ticks and microtasks that follow from it. */
  readonly run = (work: () => void): void => {
    if (!this.isAlive) return;
    current.process = this;
    try {
      enterProgram(this, () => this.#scope.runInAsyncScope(() => this.guarded(work)));
      this.afterCallback?.();
    } finally {
      current.process = null;
    }
  };

  /** Runs a callback, and treats what it throws as an uncaught exception. */
  guarded(work: () => void): void {
    try {
      if (this.isAlive) work();
    } catch (thrown) {
      this.uncaught(thrown, "uncaughtException");
    }
  }

  /** Runs all that is due, and ends the process if nothing keeps it alive. */
  turn(): void {
    this.loop.turn(this.run, () => this.isAlive);
    if (!this.isAlive || this.loop.holds > 0 || this.loop.isPaused) return;
    this.run(() => this.events.emit("beforeExit", Number(this.events.exitCode ?? 0)));
    if (this.loop.holds === 0)
      this.run(() => this.exit(this.events.exitCode ?? (this.isLoading ? unsettledExitCode : 0)));
  }

  /** Runs work later, as if the thread pool had finished it. Until then the process stays alive. */
  pooled(work: () => void, usMax: number = poolUsMax): void {
    const scope = new AsyncResource("Request", { requireManualDestroy: true });
    this.loop.holds++;
    this.loop.after(10 + this.timing.below(usMax), () => {
      this.loop.holds--;
      scope.runInAsyncScope(work);
    });
  }

  uncaught(error: unknown, origin: "uncaughtException" | "unhandledRejection"): void {
    if (!this.isAlive) return;
    try {
      this.#taken = { error, atUs: this.loop.nowUs };
      this.events.emit("uncaughtExceptionMonitor", error, origin);
      if (this.events.emit("uncaughtException", error, origin)) return;
    } catch (thrown) {
      // If a listener throws, Node doesn't emit `exit`.
      this.#isExiting = true;
      return this.#fail(thrown, 7);
    }
    this.#fail(error, 1);
  }

  /** A promise was rejected, and has no handler. */
  rejected(reason: unknown, promise: unknown): void {
    this.guarded(() => {
      this.#taken = { error: asError(reason), atUs: this.loop.nowUs };
      if (!this.events.emit("unhandledRejection", reason, promise))
        this.uncaught(asError(reason), "unhandledRejection");
    });
  }

  #fail(error: unknown, code: number): void {
    if (!this.isAlive) return;
    this.#taken = undefined;
    this.machine.threw(error);
    this.#emitExit(code);
    if (this.isAlive) this.machine.print(`${inspect(error)}\n`);
    this.#endWithCode();
  }

  /** Like `process.exit`, it never returns. */
  exit(code: number | string | undefined): never {
    this.#emitExit(code);
    this.#endWithCode();
    throw ended;
  }

  #emitExit(code: number | string | undefined): void {
    const { events } = this;
    if (code !== undefined) events.exitCode = code;
    if (!this.#isExiting && this.isAlive) {
      this.#isExiting = true;
      this.guarded(() => events.emit("exit", Number(events.exitCode ?? 0)));
    }
  }

  #endWithCode(): void {
    const code = Number(this.events.exitCode ?? 0) & 0xff;
    this.#endBy({ code, signal: null });
  }

  /** Whether a listener has lately taken an uncaught exception or a rejection, and may yet end the process. */
  get mayBeShuttingDown(): boolean {
    return this.#taken !== undefined && this.loop.nowUs - this.#taken.atUs <= shutdownUsMax;
  }

  #endBy(exit: Exit): void {
    // A listener that logs the error and exits has not handled it.
    if (exit.code !== 0 && this.isAlive && this.mayBeShuttingDown) this.machine.threw(this.#taken!.error);
    this.end(exit);
  }

  /** A signal from the test. An exit that follows has this cause, and not an earlier exception. */
  signalFromOutside(name: string): void {
    const deliver = (): void => {
      this.#taken = undefined;
      this.signal(name);
    };
    // Only SIGKILL ends a paused process.
    if (name === "SIGKILL") deliver();
    else this.loop.poll(deliver);
  }

  signal(name: string): void {
    const isHandled = name !== "SIGKILL" && this.events.listenerCount(name) > 0;
    if (isHandled) this.loop.soon(() => this.events.emit(name, name, constants.signals[name as NodeJS.Signals]));
    else if (stoppingSignals.has(name))
      this.machine.escape(`${this.machine.name} gets ${name}, which is not simulated: use faults: { pauses: 1 }`);
    else if (!harmlessSignals.has(name)) this.#endBy({ code: null, signal: name });
  }

  /** Comes before an effect on the disk. Throws if the process has ended, by a fault here or earlier. */
  moment(change: string): void {
    if (this.isAlive) this.machine.moment(change);
    this.assertAlive();
  }

  assertAlive(): void {
    if (this.isAlive) return;
    this.#unwindings++;
    throw ended;
  }

  /** The process has ended, but its code catches that and tries again. Only a call that succeeds ends such a loop. */
  get isRetryingAfterEnd(): boolean {
    return this.#unwindings >= unwindingsMax;
  }

  /** Ends the process at once. */
  end(exit: Exit): void {
    if (!this.isAlive) return;
    this.isAlive = false;
    this.machine.exited(exit);
  }

  /** Registers the release of something that the garbage collector would never free. */
  onDispose(cleanup: () => void): void {
    this.#cleanups.push(cleanup);
  }

  /** Call it once none of the process's code is on the stack. */
  dispose(): void {
    this.isAlive = false;
    for (const cleanup of this.#cleanups.splice(0)) cleanup();
  }
}

/** Stack traces end at this function, by its name. What is below it differs between a search and a replay. */
function enterProgram(process: SimulatedProcess, callback: () => void): void {
  callback();
  drainQueues((thrown) => process.uncaught(thrown, "uncaughtException"));
}
