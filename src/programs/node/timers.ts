import { AsyncResource } from "node:async_hooks";
import { type EventLoop, Hold } from "../process/event-loop.ts";
import { perProcess, running } from "../process/simulated-process.ts";
import type { Task } from "../process/task-queue.ts";
import { builtin } from "./node-internals.ts";
import { abortError, checkDuration, type NodeFunction, patch, patchAll, patchWhole, wrongType } from "./patch.ts";

/** Only the timers whose number a program has asked for. */
const numbered = perProcess(() => ({ timers: new Map<number, Timeout>(), count: 0 }));

/** What a timeout and an immediate share. */
class Scheduled {
  _destroyed = false;
  readonly #loop: EventLoop = running().loop;
  readonly #hold = new Hold(this.#loop);
  readonly #scope = new AsyncResource("Timeout", { requireManualDestroy: true });
  readonly #callback: NodeFunction;
  readonly #args: readonly unknown[];
  #task: Task | null = null;

  constructor(callback: NodeFunction, args: readonly unknown[]) {
    if (typeof callback !== "function") throw wrongType("callback", "function");
    this.#callback = callback;
    this.#args = args;
  }

  /** Without a delay, it runs in the next turn. */
  protected schedule(delayMs: number | null, repeats: boolean): void {
    this.cancel();
    const fire = (): void => {
      if (repeats) this.schedule(delayMs, true);
      else this.cancel();
      this.#scope.runInAsyncScope(this.#callback, this, ...this.#args);
    };
    this.#task = delayMs === null ? this.#loop.soon(fire) : this.#loop.after(delayMs * 1_000, fire);
    if (delayMs !== null && !repeats)
      this.#loop.timeouts?.set(this.#hold, { dueUs: this.#loop.nowUs + delayMs * 1_000, delayMs });
    this.#hold.isActive = true;
    this._destroyed = false;
  }

  protected cancel(): void {
    if (this.#task !== null) this.#task.work = null;
    this.#loop.timeouts?.delete(this.#hold);
    this.#hold.isActive = false;
    this._destroyed = true;
  }

  ref(): this {
    this.#hold.hasRef = true;
    return this;
  }

  unref(): this {
    this.#hold.hasRef = false;
    return this;
  }

  hasRef(): boolean {
    return this.#hold.hasRef;
  }
}

export class Timeout extends Scheduled {
  readonly _idleTimeout: number;
  readonly #repeats: boolean;
  #isClosed = false;
  #number = 0;

  constructor(callback: NodeFunction, delayMs: unknown, args: readonly unknown[] = [], repeats = false) {
    super(callback, args);
    const given = Number(delayMs);
    this._idleTimeout = given >= 1 && given < 2 ** 31 ? Math.trunc(given) : 1;
    this.#repeats = repeats;
    this.refresh();
  }

  refresh(): this {
    if (!this.#isClosed) this.schedule(this._idleTimeout, this.#repeats);
    return this;
  }

  close(): this {
    this.#isClosed = true;
    this.cancel();
    return this;
  }

  [Symbol.toPrimitive](): number {
    const known = numbered();
    this.#number ||= ++known.count;
    known.timers.set(this.#number, this);
    return this.#number;
  }
}

class Immediate extends Scheduled {
  constructor(callback: NodeFunction, args: readonly unknown[] = []) {
    super(callback, args);
    this.schedule(null, false);
  }

  override hasRef(): boolean {
    return !this._destroyed && super.hasRef();
  }

  close(): void {
    this.cancel();
  }
}

const clearTimer = (timer: unknown): void => {
  const found = typeof timer === "number" || typeof timer === "string" ? numbered().timers.get(Number(timer)) : timer;
  if (found instanceof Timeout) found.close();
};

const timers: { readonly [name: string]: NodeFunction } = {
  setTimeout: (callback, delayMs, ...args) => new Timeout(callback, delayMs, args),
  setInterval: (callback, delayMs, ...args) => new Timeout(callback, delayMs, args, true),
  setImmediate: (callback, ...args) => new Immediate(callback, args),
  clearTimeout: clearTimer,
  clearInterval: clearTimer,
  clearImmediate: (immediate) => (immediate instanceof Immediate ? immediate.close() : undefined),
};

interface WaitOptions {
  readonly signal?: AbortSignal;
  readonly ref?: boolean;
}

const checked = (options: WaitOptions): WaitOptions => {
  if (typeof options !== "object" || options === null) throw wrongType("options", "object");
  const { signal, ref = true } = options;
  if (signal !== undefined && !("aborted" in Object(signal))) throw wrongType("options.signal", "AbortSignal");
  if (typeof ref !== "boolean") throw wrongType("options.ref", "boolean");
  return options;
};

const wait = (start: (done: () => void) => Timeout | Immediate, value: unknown, options: WaitOptions = {}) =>
  new Promise((resolve, reject) => {
    const { signal, ref } = checked(options);
    if (signal?.aborted) return reject(abortError(signal));
    const abort = (): void => {
      timer.close();
      reject(abortError(signal!));
    };
    const timer = start(() => {
      signal?.removeEventListener("abort", abort);
      resolve(value);
    });
    if (ref === false) timer.unref();
    signal?.addEventListener("abort", abort, { once: true });
  });

const sleep = (delayMs: number, value?: unknown, options?: WaitOptions): Promise<unknown> =>
  wait((done) => new Timeout(done, delayMs), value, options);
const nextTurn = (value?: unknown, options?: WaitOptions): Promise<unknown> =>
  wait((done) => new Immediate(done), value, options);

async function* ticks(delayMs: number, value: unknown, options?: WaitOptions): AsyncGenerator<unknown> {
  const { loop } = running();
  const periodUs = Math.max(1, delayMs || 1) * 1_000;
  for (let dueUs = loop.nowUs + periodUs; ; dueUs += periodUs) {
    if (options?.signal?.aborted) throw abortError(options.signal);
    yield dueUs <= loop.nowUs ? value : await sleep(Math.ceil((dueUs - loop.nowUs) / 1_000), value, options);
  }
}

const timeoutSignal = (delayMs: number): AbortSignal => {
  checkDuration("delay", delayMs);
  const controller = new AbortController();
  const abort = (): void =>
    controller.abort(new DOMException("The operation was aborted due to timeout", "TimeoutError"));
  new Timeout(abort, delayMs).unref();
  return controller.signal;
};

/** An exception must not leave a tick or a microtask, because Node would end the whole thread. */
const guarding = (schedule: NodeFunction, callback: NodeFunction, args: readonly unknown[]): void => {
  if (typeof callback !== "function") throw wrongType("callback", "function");
  const process = running();
  schedule(() => process.guarded(() => callback(...args)));
};

export const simulateTimers = (): void => {
  const module = builtin("timers");
  patchWhole("timers", module, timers);
  for (const name of Object.keys(timers)) Reflect.set(globalThis, name, module[name]);
  for (const { prototype } of [Timeout, Immediate]) Reflect.set(prototype, Symbol.dispose, prototype.close);
  const promises = builtin<{ readonly scheduler: object }>("timers/promises");
  patchWhole("timers/promises", promises, { setTimeout: sleep, setImmediate: nextTurn, setInterval: ticks });
  patchAll(promises.scheduler, {
    wait: (delayMs, options) => sleep(delayMs, undefined, options),
    yield: () => nextTurn(),
  });
  patch(AbortSignal, "timeout", timeoutSignal);
  const tick = patch(process, "nextTick", (callback, ...args) => guarding(tick, callback, args));
  const microtask = patch(globalThis, "queueMicrotask", (callback) => guarding(microtask, callback, []));
};
