import type { Mutant } from "../../../tools/simulator/index.ts";

/** Known bugs of the two generals that the scenarios must find. */
export const generalsMutants: readonly Mutant[] = [
  {
    id: "generals/timeout-too-short",
    scenario: "generals/two",
    change: "The agreed timeout is shorter than a messenger's way: a slow messenger counts as caught.",
    rules: { bug: "round-shorter-than-way" },
    violates: ["TG2"],
  },
];
