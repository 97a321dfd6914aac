import type { WriteStream } from "node:tty";
import { grouped } from "../../model/text/numbers.ts";
import { escapeControls, painter } from "../../search/text/terminal-text.ts";
import { terminalOf } from "./terminal.ts";

const everyMs = 100;
const firstAfterMs = 400;

/**
 * A progress line at the bottom of a terminal, updated in place. Prints nothing in a pipe or on a terminal that cannot
 * overwrite a line.
 */
export class ProgressLine {
  readonly #text: () => string;
  readonly #stream: WriteStream;
  readonly #timer: NodeJS.Timeout | null;
  readonly #startedAt = performance.now();
  #shown = false;

  constructor(text: () => string, stream: WriteStream = process.stderr) {
    this.#text = text;
    this.#stream = stream;
    this.#timer =
      stream.isTTY === true && process.env["TERM"] !== "dumb" ? setInterval(() => this.#draw(), everyMs) : null;
  }

  /** Removes the line. */
  end(): void {
    if (this.#timer !== null) clearInterval(this.#timer);
    if (this.#shown) this.#stream.write("\r\u001b[K");
    this.#shown = false;
  }

  #draw(): void {
    // A short task needs no progress line.
    if (performance.now() - this.#startedAt < firstAfterMs) return;
    const { colour, width } = terminalOf(this.#stream);
    const line = escapeControls(this.#text()).slice(0, width - 1);
    this.#stream.write(`\r\u001b[K${painter(colour)(line, "dim")}`);
    this.#shown = true;
  }
}

/** A duration for people: 8 s, 2 min 5 s. */
export const duration = (seconds: number): string => {
  const whole = Math.max(0, Math.round(seconds));
  if (whole < 60) return `${whole} s`;
  return `${Math.floor(whole / 60)} min ${whole % 60} s`;
};

/** The progress of a search: `320 of 1,000 runs · 95 runs/s · 7 s left`. */
export const campaignProgress = (
  runs: number,
  elapsedSeconds: number,
  runsMax: number | undefined,
  secondsMax: number | undefined,
): string => {
  const rate = runs / Math.max(elapsedSeconds, 0.001);
  const left = Math.min(
    runsMax === undefined || rate === 0 ? Number.POSITIVE_INFINITY : (runsMax - runs) / rate,
    secondsMax === undefined ? Number.POSITIVE_INFINITY : secondsMax - elapsedSeconds,
  );
  const done = runsMax === undefined ? `${grouped(runs)} runs` : `${grouped(runs)} of ${grouped(runsMax)} runs`;
  const eta = Number.isFinite(left) ? ` · ${duration(left)} left` : "";
  return `${done} · ${grouped(rate)} runs/s${eta}`;
};
