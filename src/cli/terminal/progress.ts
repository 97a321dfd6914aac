import type { WriteStream } from "node:tty";
import { grouped } from "../../model/text/numbers.ts";
import { escapeControls, painter } from "../../tools/reports/text/terminal-text.ts";
import { terminalOf } from "./terminal.ts";

const everyMs = 100;
/** Progress is shown only after this time, so that short tasks print none. */
const firstAfterMs = 400;
/** In a pipe, the pause between two lines starts at `pauseMsMin`, and doubles up to `pauseMsMax`. */
const pauseMsMin = 5_000;
const pauseMsMax = 60_000;

/**
 * Reports the progress of a long task. On a terminal it is one line that is updated in place. In a pipe, or on a
 * terminal that cannot overwrite a line, it is a plain line now and then.
 */
export class ProgressLine {
  readonly #text: () => string;
  readonly #stream: WriteStream;
  readonly #timer: NodeJS.Timeout;
  readonly #overwrites: boolean;
  readonly #startedAt = performance.now();
  readonly #findings: string[] = [];
  #pauseMs: number;
  #dueAtMs: number;
  #shown = false;

  constructor(text: () => string, stream: WriteStream = process.stderr) {
    this.#text = text;
    this.#stream = stream;
    this.#overwrites = stream.isTTY === true && process.env["TERM"] !== "dumb";
    this.#pauseMs = this.#overwrites ? 0 : pauseMsMin;
    this.#dueAtMs = this.#pauseMs;
    this.#timer = setInterval(() => this.update(), everyMs);
  }

  /**
   * Prints a finding on a line that is not overwritten. If the task ends before progress is first shown, the finding
   * appears only in its report.
   */
  announce(finding: string): void {
    this.#findings.push(finding);
    this.update();
  }

  /**
   * Prints the progress if an update is due. A timer calls this, but a task that blocks the thread must call it itself.
   */
  update(): void {
    const elapsedMs = performance.now() - this.#startedAt;
    if (elapsedMs < firstAfterMs) return;
    for (const finding of this.#findings.splice(0)) {
      this.#clear();
      this.#stream.write(`found: ${escapeControls(finding)}\n`);
    }
    if (elapsedMs < this.#dueAtMs) return;
    const line = escapeControls(this.#text());
    if (this.#overwrites) {
      const { colour, width } = terminalOf(this.#stream);
      this.#stream.write(`\r\u001b[K${painter(colour)(line.slice(0, width - 1), "dim")}`);
      this.#shown = true;
    } else this.#stream.write(`progress: ${line.replaceAll(" · ", ", ")}\n`);
    this.#pauseMs = this.#overwrites ? everyMs / 2 : Math.min(2 * this.#pauseMs, pauseMsMax);
    this.#dueAtMs = elapsedMs + this.#pauseMs;
  }

  /** Stops the reports, and removes the line from a terminal. */
  end(): void {
    clearInterval(this.#timer);
    this.#clear();
  }

  #clear(): void {
    if (this.#shown) this.#stream.write("\r\u001b[K");
    this.#shown = false;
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
  return `${done} · ${rate > 0 && rate < 9.5 ? rate.toFixed(1) : grouped(rate)} runs/s${eta}`;
};
