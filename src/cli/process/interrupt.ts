import { exitInterrupted } from "../../tools/errors/exit-code.ts";
import { exitCodeOfSignal, stopSignals } from "./signals.ts";
import { StopRequest } from "./stop-request.ts";

/** Time for a search to return its results after it was asked to stop. */
const graceMs = 3_000;

let interruptedBy: NodeJS.Signals = "SIGINT";

/**
 * Makes the exit code of an interrupted search 128 plus the signal's number, as if the signal had killed the process.
 */
export const withSignalNumber = (exitCode: number): number =>
  exitCode === exitInterrupted ? exitCodeOfSignal(interruptedBy) : exitCode;

/**
 * Asks a search to stop and return its results, when a signal arrives or the npx that started this process exits. The
 * search is ended forcibly after a second Ctrl-C, or if it does not respond within a few seconds. A second SIGTERM is
 * ignored, since npm and systemd send SIGTERM twice.
 */
export class Interrupt {
  readonly #request = new StopRequest([]);
  readonly #stop: () => void;
  readonly #end: () => void;
  readonly #listener = (signal: NodeJS.Signals): void => this.#signal(signal);
  #grace: NodeJS.Timeout | null = null;
  /** Whether the search was asked to stop. */
  happened = false;

  constructor(stop: () => void, end: () => void) {
    this.#stop = stop;
    this.#end = end;
    for (const signal of stopSignals) process.on(signal, this.#listener);
    void this.#request.received.then(() => this.#signal("SIGTERM"));
  }

  dispose(): void {
    this.#request[Symbol.dispose]();
    // A repeated SIGTERM must not end the process before it has written its report.
    for (const signal of this.happened ? ["SIGINT"] : stopSignals) process.off(signal, this.#listener);
    if (this.#grace !== null) clearTimeout(this.#grace);
  }

  #signal(signal: NodeJS.Signals): void {
    if (this.happened) return signal === "SIGINT" ? this.#end() : undefined;
    this.happened = true;
    interruptedBy = signal;
    this.#stop();
    this.#grace = setTimeout(this.#end, graceMs);
  }
}
