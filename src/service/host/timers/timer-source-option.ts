import type { NodeHostOptions } from "../node-host-options.ts";
import { systemTimers, type TimerSource } from "./timer-source.ts";

/** A symbol, so that the timer source is not among the public options. */
const timerSourceKey = Symbol("timer source");

/** Returns options for a host whose modules' timers are driven by `source`. */
export const withTimerSource = <Options extends object>(options: Options, source: TimerSource): Options => ({
  ...options,
  [timerSourceKey]: source,
});

/** The timer source of a host. */
export const timerSourceOf = (options: NodeHostOptions): TimerSource =>
  (options as { readonly [timerSourceKey]?: TimerSource })[timerSourceKey] ?? systemTimers;
