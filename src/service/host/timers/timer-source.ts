import { timerMs } from "./timer-limit.ts";

/** Calls `callback` after a delay, in a later iteration of the event loop. Returns a function that cancels it. */
export type TimerSource = (callback: () => void, delayMs: number) => () => void;

/**
 * Node's timers. A callback that is already due uses `setImmediate`: a Node timer takes at least a millisecond, and
 * restoring a snapshot of a gigabyte takes 10,000 steps.
 */
export const systemTimers: TimerSource = (callback, delayMs) => {
  if (delayMs <= 0) {
    // An immediate that is set within an immediate runs after sockets were read.
    const immediate = setImmediate(callback);
    return () => clearImmediate(immediate);
  }
  const timer = setTimeout(callback, timerMs(delayMs));
  return () => clearTimeout(timer);
};

/** Interval at which a callback that is due checks whether the pause is over. */
const pausePollMs = 5;

/** Node's timers, with every callback postponed while `isPaused` returns true. */
export const pausableTimers =
  (isPaused: () => boolean): TimerSource =>
  (callback, delayMs) => {
    const onDue = (): void => {
      if (isPaused() === true) cancel = systemTimers(onDue, pausePollMs);
      else callback();
    };
    let cancel = systemTimers(onDue, delayMs);
    return () => cancel();
  };
