import { expect, it } from "vitest";
import { scenarios } from "../../src/course/lab/index.ts";
import { property } from "../../src/tools/checkers/index.ts";
import { type Prepared, prepare, runOnce, type Scenario } from "../../src/tools/simulator/index.ts";
import { saveRun } from "../../src/tools/simulator/replay/saved-run.ts";

/** Replaces the scenario's properties with one that is violated when the indications so far equal `all`. */
const endingWith = (prepared: Prepared, all: string | null, seen: (text: string) => void): Prepared => {
  const watch = property<{ text: string }>({
    id: "SAME",
    kind: "safety",
    text: "The run differs from a given one.",
    init: () => ({ text: "" }),
    on(s, { kind, node, name, args, event }, report) {
      if (kind !== "indication") return;
      s.text += JSON.stringify([node, name, args]);
      seen(s.text);
      if (s.text === all) report.violated("it is the same run", event);
    },
  });
  return { ...prepared, setup: { ...prepared.setup, properties: [watch] } };
};

it.each([
  ["timers that are set again after a crash", "consensus/paxos", 4],
  ["equal messages for different members of a family", "commit/two-phase", 6],
  ["calls that wait for a recovery", "clocks/lease", 3],
])("a run with %s can be saved as steps", (_what, id, seed) => {
  const prepared = prepare(scenarios.find((one) => (one as unknown as Scenario).id === id)!);
  const source = { kind: "seed", seed, edits: [] } as const;
  const texts: string[] = [];
  runOnce(
    endingWith(prepared, null, (text) => texts.push(text)),
    source,
  );
  expect(
    saveRun(
      endingWith(prepared, texts.at(-1)!, () => undefined),
      source,
      "SAME",
    ).clause,
  ).toBe("it is the same run");
});
