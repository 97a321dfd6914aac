import { describe, expect, it } from "vitest";
import { mutantsAreFound } from "../../../../../test/conformance/mutants.ts";
import { answersIn, failuresIn } from "../../../../../test/support/outcomes.ts";
import { runsOf } from "../../../../../test/support/scale.ts";
import { prepare, runStory } from "../../../../tools/simulator/index.ts";
import { runSteps } from "../../../../tools/simulator/replay/scripted-run.ts";
import { proposes, receives, type Steps, syncs, timesOut } from "../../consensus/story-steps.setup.ts";
import { hotStuffScenario } from "./hotstuff.scenario.ts";
import { threeChain } from "./hotstuff.story.ts";
import { hotStuffMutants } from "./known-bugs.ts";

mutantsAreFound(hotStuffMutants, [hotStuffScenario]);

it("commits a block with the third certificate, and not before", () => {
  const after = (views: number) =>
    answersIn(runStory(hotStuffScenario, { ...threeChain, scenes: threeChain.scenes.slice(0, views) }).trace);
  expect(after(2)).toEqual([]);
  expect(after(3)).toEqual(["p3: 1 a", "p1: 1 a", "p2: 1 a"]);
});

it.each(["old-parent", "two-blocks", "own-votes", "hidden-fork"])("tolerates a leader's lie: %s", (lies) => {
  expect(failuresIn(prepare(hotStuffScenario, { lies }), runsOf(4, 200))).toEqual([]);
});

describe("if one vote of each view arrives only in the next view", () => {
  const all = [0, 1, 2, 3];
  const views = 12;
  const stepsOf = (view: number): Steps => {
    const [previous, leader, next] = [(view - 1) % 4, view % 4, (view + 1) % 4];
    return [
      receives(previous, "vote", ...all),
      ...all.map((node) => receives(node, "proposal", leader)),
      receives(leader, "fetch", ...all),
      ...all.map((node) => receives(node, "branch", leader)),
      receives(leader, "vote", ...(view === 1 ? [next] : [next, previous])),
      ...all.map((node) => timesOut(node, "log.pacemaker.timeout")),
      ...all.map((node) => receives(node, "wish", ...all)),
      receives(next, "new-view", leader, previous, ...all),
    ].flat();
  };
  const outcome = (rules: object) => {
    const steps = [
      ...all.map((node) => proposes(node, "a")),
      ...Array.from({ length: views }, (_, at) => stepsOf(at + 1)),
    ]
      .flat()
      .flatMap((step) => [step, ...all.flatMap(syncs)]);
    const timed = steps.map((step, ms) => ({ ...step, ms }));
    const prepared = prepare(hotStuffScenario, {}, {}, { rules });
    const trace = runSteps(prepared, { steps: timed, decisions: [] }, true, { trace: true, stopAtViolation: false })
      .result.trace!;
    return {
      commits: answersIn(trace),
      refusals: trace.events.filter(({ name }) => name?.startsWith("refuses")).length,
    };
  };

  it("if one vote per view is late, two-chain HotStuff livelocks, because the previous leader refuses each block", () => {
    expect(outcome({ bug: "two-chain" })).toEqual({ commits: [], refusals: views - 1 });
  });

  it("if one vote per view is late, three-chain HotStuff still commits", () => {
    expect(outcome({})).toEqual({ commits: expect.arrayContaining(all.map((node) => `p${node}: 1 a`)), refusals: 0 });
  });
});
