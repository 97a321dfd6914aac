import { expect, it } from "vitest";
import type { Verdict } from "../../checkers/index.ts";
import { mergeVerdicts } from "./merge-runs.ts";

const verdict = (outcome: Verdict["verdict"], strength: Verdict["strength"], exercised = 5): Verdict => ({
  ...({ property: "P", kind: "safety", text: "" } as const),
  ...{ verdict: outcome, strength, exercised },
});
const holds = verdict("holds", { by: "seeds", runs: 50 });
const neverChecked = verdict("unknown", { by: "seeds", runs: 50 }, 0);
const violated = (events: number) => verdict("violated", { by: "counterexample", events });

it.each([
  ["a premise that another shard met", [neverChecked, holds], { verdict: "holds", strength: { runs: 100 } }],
  ["a premise that no shard met", [neverChecked, neverChecked], { verdict: "unknown", exercised: 0 }],
  ["a run that was not judged", [holds, verdict("unknown", { by: "budget", runs: 50 })], { verdict: "unknown" }],
  [
    "too few runs to inject each fault",
    [verdict("holds", { by: "seeds", runs: 3 }), neverChecked],
    { verdict: "unknown" },
  ],
  ["two counterexamples", [violated(9), holds, violated(4)], { verdict: "violated", strength: { events: 4 } }],
])("merges the verdicts of shards, in any order: %s", (_name, verdicts, expected) => {
  expect(mergeVerdicts(verdicts, 100)).toMatchObject(expected);
  expect(mergeVerdicts(verdicts.toReversed(), 100)).toMatchObject(expected);
});
