/*
 * A rejected promise without a handler ends a Node process. A state machine must not be able to do that to its replica,
 * or to the application around it. So every promise that it makes gets a handler, and so does every promise that the
 * callbacks of those make. Hooks slow down all promises of the process, so they are on only while one may be needed.
 */
import { promiseHooks } from "node:v8";

export class PromiseGuard {
  readonly #onRejection: (error: unknown) => void;
  readonly #own = new WeakSet<Promise<unknown>>();
  /** The promises that have no handler yet. A hook must not add one, since that would make another promise. */
  #unhandled: Promise<unknown>[] = [];
  #pending = 0;
  /** How many calls and callbacks of the state machine are running. */
  #depth = 0;
  #stopHooks: (() => void) | null = null;

  constructor(onRejection: (error: unknown) => void) {
    this.#onRejection = onRejection;
  }

  /** Whether the hooks are on. */
  get isActive(): boolean {
    return this.#stopHooks !== null;
  }

  readonly during = <T>(run: () => T): T => {
    this.#stopHooks ??= promiseHooks.onInit(this.#onInit) as () => void;
    this.#depth++;
    try {
      return run();
    } finally {
      this.#leave();
    }
  };

  readonly #onInit = (promise: Promise<unknown>): void => {
    if (this.#depth === 0) return;
    this.#own.add(promise);
    this.#unhandled.push(promise);
  };

  #leave(): void {
    if (--this.#depth > 0) return;
    const unhandled = this.#unhandled;
    if (unhandled.length > 0 && this.#pending === 0) this.#followCallbacks();
    if (unhandled.length > 0) this.#unhandled = [];
    this.#pending += unhandled.length;
    for (const promise of unhandled) void promise.catch(this.#onRejection).then(this.#onSettled, this.#onSettled);
    this.#stopIfIdle();
  }

  #followCallbacks(): void {
    const stopInit = this.#stopHooks!;
    const stop = promiseHooks.createHook({
      before: (promise) => void (this.#own.has(promise) && this.#depth++),
      after: (promise) => void (this.#own.has(promise) && this.#leave()),
    });
    this.#stopHooks = () => {
      stopInit();
      stop();
    };
  }

  readonly #onSettled = (): void => {
    this.#pending--;
    this.#stopIfIdle();
  };

  #stopIfIdle(): void {
    if (this.#pending > 0 || this.#depth > 0) return;
    this.#stopHooks?.();
    this.#stopHooks = null;
  }
}
