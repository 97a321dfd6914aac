import { setTimeout as sleep } from "node:timers/promises";

const pollMs = 5;

/** Resolves once a condition holds, or after `msMax`. */
export const waitUntil = async (condition: () => boolean, msMax: number): Promise<void> => {
  const untilMs = performance.now() + msMax;
  while (!condition() && performance.now() < untilMs) await sleep(pollMs);
};
