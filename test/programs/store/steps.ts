// What the clients and the operator have in common.
import assert from "node:assert";
import { setTimeout as sleep } from "node:timers/promises";
import type { Simulator } from "../../../src/entries/programs.ts";

/** Inside the simulation, `Math.random` follows the seed. */
export const below = (limit: number): number => Math.floor(Math.random() * limit);

export const anyOf = <Item>(items: readonly Item[]): Item => items[below(items.length)]!;

/** Like `anyOf`, but shrinking moves towards the first item. */
export const drawOf = <Item>(sim: Simulator, items: readonly Item[]): Item => items[sim.draw(items.length)]!;

/** The codes of the errors with which a client reports a fault or a refusal. */
const expectedCodes: readonly unknown[] = [
  "COMMAND",
  "QUERY",
  "OPERATOR",
  "COMPACTED",
  "KEY_VALUE",
  "LEASE_LOST",
  "LOCK_LOST",
];

/** `sim.call` takes any rejection for the effect of a fault. This makes an unexpected one a violation. */
export const strictly =
  <Output>(work: () => Promise<Output>) =>
  (): Promise<Output> =>
    work().catch((error) => {
      if (error instanceof assert.AssertionError || expectedCodes.includes(error.code)) throw error;
      assert.fail(`a client throws ${error}`);
    });

const callMsMax = 60_000;

/** The simulator lets a call wait for a disk that stays full. The store's calls must end even then. */
export const withDeadlines = (sim: Simulator): Simulator => ({
  ...sim,
  call(name: string, ...rest: readonly unknown[]) {
    const late = setTimeout(() => assert.fail(`${name}() does not end within ${callMsMax} ms`), callMsMax);
    return Reflect.apply(sim.call, sim, [name, ...rest]).finally(() => clearTimeout(late));
  },
});

/** Takes random steps until the time is up. */
export const keepBusy = async (
  steps: readonly (() => Promise<unknown>)[],
  { forMs, pauseMsMax }: { readonly forMs: number; readonly pauseMsMax: number },
): Promise<void> => {
  for (const untilMs = performance.now() + forMs; performance.now() < untilMs; await sleep(below(pauseMsMax)))
    await anyOf(steps)();
};

const recoveryMs = 60_000;

/** Repeats a check until it passes. `what` says what is wrong if it never does. */
export const eventually = async (what: string, check: () => unknown): Promise<void> => {
  for (const untilMs = performance.now() + recoveryMs; ; await sleep(500)) {
    try {
      return void (await check());
    } catch (error) {
      if (performance.now() > untilMs) assert.fail(`${what} after all faults: ${(error as Error).message}`);
    }
  }
};
