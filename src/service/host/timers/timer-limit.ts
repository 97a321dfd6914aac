/** The longest delay of `setTimeout` and `setInterval`. Node turns a longer one into 1 ms. */
const timerMsMax = 2 ** 31 - 1;

/**
 * Limits a delay to what Node's timers support. For a limit set by a user, more than 24.8 days means "never". Use
 * `callAfter` where a long delay must be exact.
 */
export const timerMs = (delayMs: number): number => Math.min(delayMs, timerMsMax);

/** Calls a function once after a delay of any length. Returns a function that cancels the call. */
export const callAfter = (delayMs: number, call: () => void): (() => void) => {
  let timer: NodeJS.Timeout;
  const wait = (leftMs: number): void => {
    const partMs = timerMs(leftMs);
    timer = setTimeout(() => (leftMs > partMs ? wait(leftMs - partMs) : call()), partMs);
  };
  wait(delayMs);
  return () => clearTimeout(timer);
};
