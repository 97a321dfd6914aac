/** Whether the user asked the system for less animation. */
export const prefersStill = (): boolean => matchMedia("(prefers-reduced-motion: reduce)").matches;
