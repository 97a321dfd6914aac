import { packageRunner } from "./package-runner.ts";

/**
 * Time for a clean stop. After it, another signal kills the process at once. Documented in docs/reference/deployment.md.
 */
export const cleanStopMs = 10_000;
const runnerCheckMs = 500;

/**
 * A request to stop this process: a signal, the exit of the program that started it, or the end of standard input.
 * Repeated signals are ignored during a clean stop, since npm and systemd send SIGTERM twice.
 */
export class StopRequest implements Disposable {
  /** Resolves on the first request. */
  readonly received: Promise<void>;
  readonly #signals: readonly NodeJS.Signals[];
  readonly #onSignal = (signal: NodeJS.Signals): void => this.#signalled(signal);
  readonly #onInputEnd = (): void => this.request();
  readonly #timer: NodeJS.Timeout;
  #resolve: () => void = () => undefined;
  #receivedAtMs: number | null = null;
  #watchesInput = false;

  constructor(signals: readonly NodeJS.Signals[]) {
    this.received = new Promise((resolve) => {
      this.#resolve = resolve;
    });
    this.#signals = signals;
    for (const signal of signals) process.on(signal, this.#onSignal);
    const runner = packageRunner();
    this.#timer = setInterval(() => {
      if (runner?.isGone() === true) this.request();
    }, runnerCheckMs).unref();
  }

  get isReceived(): boolean {
    return this.#receivedAtMs !== null;
  }

  /** Also stops when standard input closes, as it does when the parent process dies. */
  watchInput(): void {
    this.#watchesInput = true;
    process.stdin.on("end", this.#onInputEnd).on("error", this.#onInputEnd).resume();
  }

  /** Requests a stop. */
  request(): void {
    this.#receivedAtMs ??= performance.now();
    this.#resolve();
  }

  [Symbol.dispose](): void {
    for (const signal of this.#signals) process.off(signal, this.#onSignal);
    clearInterval(this.#timer);
    if (this.#watchesInput) process.stdin.off("end", this.#onInputEnd).off("error", this.#onInputEnd).destroy();
  }

  #signalled(signal: NodeJS.Signals): void {
    if (this.#receivedAtMs === null || performance.now() - this.#receivedAtMs < cleanStopMs) return this.request();
    this[Symbol.dispose]();
    process.kill(process.pid, signal);
  }
}
