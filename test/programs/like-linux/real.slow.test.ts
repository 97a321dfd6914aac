// Linux gives the outcomes that simulated.slow.test.ts demands of the simulation.
import { beforeAll, expect, it } from "vitest";
import { cases, type Outcome, rounded } from "./cases.ts";
import { onLinux } from "./on-linux.ts";

let outcomes: readonly Outcome[];

// The cases mostly wait, so they all run at once.
beforeAll(async () => {
  outcomes = await Promise.all(cases.map(onLinux));
});

/** Linux's long timers may fire an eighth late. Before version 6.5, a connect gave up four seconds earlier. */
const isNear = (seen: number, wanted: number): boolean => seen > 0.96 * wanted - 0.5 && seen < 1.125 * wanted + 1.5;

it.each(cases.map((one, at) => [one.name, one, at] as const))("%s", (_, { expected, shortened }, at) =>
  expect(rounded(outcomes[at]!, expected, shortened === undefined ? isNear : () => true)).toEqual(expected),
);
