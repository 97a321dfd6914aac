import { describe, expect, it } from "vitest";
import { mutantsAreFound } from "../../../../../test/conformance/mutants.ts";
import { answersIn, failuresIn } from "../../../../../test/support/outcomes.ts";
import { runsOf } from "../../../../../test/support/scale.ts";
import type { Trace } from "../../../../model/index.ts";
import { prepare, runOnce, runStory } from "../../../../tools/simulator/index.ts";
import { consensusScenarios } from "../scenarios.ts";
import { proposes, receives, scenes, syncs } from "../story-steps.setup.ts";
import { logMutants } from "./known-bugs.ts";
import { flexiblePaxosScenario, multiPaxosScenario } from "./multi-paxos.scenario.ts";
import { accepts, elects, holeInTheLog } from "./multi-paxos.story.ts";
import { viewstampedScenario } from "./viewstamped.scenario.ts";
import { forgottenViewChange, primaryRecovers } from "./viewstamped.story.ts";

mutantsAreFound(logMutants, consensusScenarios);

const calm = { network: "reliable", nodes: "crash-stop", timing: "synchronous" } as const;
const firstSeed = { kind: "seed", seed: 1, edits: [] } as const;
const sent = ({ events }: Trace, kind: string) =>
  events.filter((event) => event.kind === "send" && (event.data as { kind: string }).kind === kind);

describe("Multi-Paxos", () => {
  it("Multi-Paxos fills a hole with a no-op, and keeps the command behind it", () => {
    expect(answersIn(runStory(multiPaxosScenario, holeInTheLog).trace)).toEqual(["p2: 1 null", "p2: 2 b"]);
  });

  it("Paxos exam: a stable leader needs no further prepare, however many commands follow", () => {
    const trace = runOnce(prepare(multiPaxosScenario, { f: 0, commands: 20 }, calm), firstSeed, { trace: true }).trace!;
    expect(answersIn(trace)).toHaveLength(3 * 60);
    expect(sent(trace, "prepare").at(-1)!.id).toBeLessThan(sent(trace, "chosen")[0]!.id);
  });

  it("Paxos exam: after three of five accepted X, a straggler accepts Y, which is not chosen", () => {
    const { trace } = runStory(multiPaxosScenario, {
      title: "",
      parameters: { n: 5 },
      scenes: scenes(
        ["Y is delayed", elects(0, 1, 2), proposes(0, "Y"), syncs(0)],
        ["X is chosen", elects(4, 2, 3), proposes(4, "X"), syncs(4), accepts(2, 4), accepts(3, 4), syncs(4)],
        ["Y arrives", accepts(1, 0), ...[2, 3, 4].map((node) => receives(node, "accept", 0))],
      ),
    });
    expect(sent(trace, "reject").map(({ node }) => node)).toEqual([2, 3, 4]);
    expect(answersIn(trace)).toEqual(["p4: 1 X"]);
  });

  it("Paxos exam: ordering ballots by process id before round is safe but not live", () => {
    const prepared = prepare(
      multiPaxosScenario,
      { commands: 3 },
      { nodes: "crash-stop" },
      { rules: { bug: "id-before-round" } },
    );
    expect(new Set(failuresIn(prepared, runsOf(12, 300), 1))).toEqual(new Set(["LOG4", "LOG5"]));
  });
});

describe("Flexible Paxos", () => {
  it.each([1, 2, 3, 4])("Flexible Paxos holds with q1 = %i and the smallest q2 that intersects", (q1) => {
    expect(failuresIn(prepare(flexiblePaxosScenario, { q1, q2: 5 - q1 }), runsOf(10, 500))).toEqual([]);
  });

  it("Flexible Paxos refuses a quorum that is larger than the group", () => {
    expect(() => prepare(flexiblePaxosScenario, { q1: 5 })).toThrow(/cannot exceed the 4 replicas/);
  });
});

describe("Viewstamped Replication", () => {
  it("Viewstamped Replication restores the log of a restarted primary", () => {
    expect(answersIn(runStory(viewstampedScenario, primaryRecovers).trace)).toEqual(["p0: 1 a", "p1: 1 a", "p0: 1 a"]);
  });

  it("Viewstamped Replication writes nothing to disk without a view change", () => {
    expect(runOnce(prepare(viewstampedScenario, { f: 0 }, calm), firstSeed).writes).toEqual([0, 0, 0]);
  });

  it("Viewstamped Replication loses a command if a replica forgets its view change, and invariants warn first", () => {
    expect(runStory(viewstampedScenario, forgottenViewChange).violated).toEqual([
      "PromisesKept",
      "PromisesAreDurable",
      "ViewsAreSafe",
      "ElectableIsComplete",
      "LOG1",
      "CommittedOnQuorum",
    ]);
  });

  it("a restarted replica that stored its view does not acknowledge a command from the old view", () => {
    const steps = forgottenViewChange.scenes.flatMap((scene, at) =>
      at === 1 ? scene.steps.toSpliced(1, 0, ...syncs(2)) : scene.steps,
    );
    const durable = scenes(["p2 stores the view before it restarts", steps]);
    expect(() => runStory(viewstampedScenario, { title: "", scenes: durable })).toThrow(/PrepareOk/);
  });
});

describe.each([multiPaxosScenario, viewstampedScenario])("$id", (scenario) => {
  it.each([70, 200])(
    "commits although a message takes %i ms, which is too long for the first timeouts",
    (delayMsMax) => {
      const slow = { delayMsMin: 0.9 * delayMsMax, delayMsMax, commands: 1, f: 0 };
      const { violations, trace } = runOnce(prepare(scenario, slow, calm), firstSeed, { trace: true });
      expect(violations).toEqual([]);
      expect(answersIn(trace!).length).toBeGreaterThan(0);
    },
  );
});
