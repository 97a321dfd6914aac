import { describe, expect, it } from "vitest";
import { prepare, runCampaign, runOnce, runSaved } from "../../src/entries/quorate.ts";
import { drawViolation } from "../../src/tools/reports/draw-violation.ts";
import { byRoundSource } from "../../src/tools/simulator/harsh/harsh-source.ts";
import { parseReplay, saveRun, writeSavedRun } from "../../src/tools/simulator/index.ts";
import { attacks } from "./attacks.ts";
import { zyzzyva } from "./protocols/zyzzyva.ts";

describe.each(attacks)("$name", ({ scenario, seed }) => {
  it("breaks in its known run, and the repair doesn't", () => {
    const violatedWith = (repaired: boolean) =>
      runOnce(prepare(scenario, { repaired }), byRoundSource(seed)).violations.map(({ property }) => property);
    expect(violatedWith(false)).toEqual(["A"]);
    expect(violatedWith(true)).toEqual([]);
  });

  it("holds with its repair", () => {
    const { verdicts } = runCampaign(prepare(scenario, { repaired: true }), { runs: 60 });
    expect(verdicts).toMatchObject([{ verdict: "holds" }]);
    expect(verdicts[0]).not.toHaveProperty("notTried");
  });
});

describe("the default search on Zyzzyva", () => {
  const prepared = prepare(zyzzyva);
  const { verdicts, counterexamples } = runCampaign(prepared);
  const { source, result, slice, violation, events } = counterexamples.get("A")!;

  it("gives a short counterexample that replays", () => {
    expect(events).toBeLessThan(80);
    expect(runOnce(prepared, parseReplay(verdicts[0]!.replay!).source).violations).toEqual([violation]);
  });

  it("draws what each view withheld, and which twin spoke", () => {
    const run = { trace: result.trace!, slice, clause: violation.clause, events: violation.events };
    const diagram = drawViolation(run, { width: 120, colour: false, ascii: true });
    expect(diagram).toMatch(/view 2: report from r\d has not arrived/);
    expect(diagram).toMatch(/view 3: prepare reaches only r\d/);
    expect(diagram).toMatch(/twin 2 speaks in view \d/);
    for (const twin of [1, 2]) expect(diagram).toMatch(new RegExp(`twin ${twin}: \\w+`));
  });

  it("names the twin of each timeout of a traitor", () => {
    const trace = result.trace!;
    const traitor = trace.events.find(({ name }) => name === "byzantine begin")!.node;
    const timeouts = trace.events.filter(({ kind, node }) => kind === "timer" && node === traitor);
    expect(timeouts.filter(({ twin }) => twin === undefined)).toEqual([]);
    const run = { trace, slice, clause: violation.clause, events: violation.events };
    expect(drawViolation(run, { width: 120, colour: false, ascii: true })).toMatch(/twin [12]: timeout/);
  });

  it("can be saved as steps", () => {
    expect(runSaved(zyzzyva, writeSavedRun(saveRun(prepared, source, "A")))).toMatchObject([{ property: "A" }]);
  });
});

// Replay strings rely on this. It also notices any change to how plain runs, harsh runs and rounds draw their faults.
it.each([
  ["fair-loss", "byzantine", 543_201_477],
  ["fair-loss", "crash-recovery", 3_361_665_092],
  ["arbitrary", "crash-stop", 1_908_410_418],
] as const)("a search with %s links and %s nodes has the hash that it had in 0.5.0", (network, nodes, hash) =>
  expect(
    runCampaign(prepare(zyzzyva, { repaired: true }, { network, nodes }), { runs: 40, shrinkRunsMax: 0 }).hash,
  ).toBe(hash),
);
