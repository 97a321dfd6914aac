const query = matchMedia("(prefers-reduced-motion: reduce)");

/** Whether the user has asked the browser for less motion. */
export const prefersStill = (): boolean => query.matches;
