import type { Below } from "../../../../test/support/drawing.ts";
import type { Lines } from "./recorded-lines.ts";

/** The time span and outcome of a call. The call has an answer only if its outcome is `ok`. */
export interface Span {
  readonly process: number;
  readonly outcome: "ok" | "fail" | "info" | "pending";
  readonly start: number;
  readonly end: number;
}

/** Random calls of three clients, in invocation order. No two events have the same time. */
export const randomSpans = (draw: Below, count: number): readonly Span[] => {
  const spans: Span[] = [];
  const running = new Map<number, number>();
  for (let now = 0; spans.length < count || running.size > 0; now++) {
    const process = running.size > 0 && draw(3) === 0 ? [...running.keys()][0]! : draw(3);
    const at = running.get(process);
    if (at !== undefined) {
      const outcome = spans.length === count && draw(8) === 0 ? "pending" : spans[at]!.outcome;
      spans[at] = { ...spans[at]!, outcome, end: now };
      running.delete(process);
    } else if (spans.length < count) {
      const lot = draw(16);
      running.set(process, spans.length);
      spans.push({ process, outcome: lot < 4 ? "info" : lot < 5 ? "fail" : "ok", start: now, end: now });
    }
  }
  return spans;
};

export interface SpannedCall extends Span {
  readonly f: string;
  readonly value: unknown;
  readonly answer?: unknown;
  readonly final?: boolean;
}

export const linesOf = (calls: readonly SpannedCall[]): Lines => {
  const lines: object[] = [];
  for (const { process, outcome, start, end, f, value, answer = value, final } of calls) {
    lines[start] = { process, type: "invoke", f, value, final };
    if (outcome !== "pending")
      lines[end] = { process, type: outcome, f, value: outcome === "ok" ? answer : value, final };
  }
  return lines.flat();
};

/** Whether a call was acknowledged before another one was invoked. */
export const isBefore = (first: Span, second: Span): boolean => first.outcome === "ok" && first.end < second.start;
