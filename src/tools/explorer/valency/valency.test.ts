import { describe, expect, it } from "vitest";
import { flpScenario } from "../../../course/textbook/consensus/paxos/flp.scenario.ts";
import { type Prepared, prepare } from "../../simulator/index.ts";
import { classify } from "../test-support/classification.ts";
import { coordinatedConsensus } from "../test-support/coordinated-consensus.ts";
import { Configurations } from "./configuration.ts";
import { fairnessOf } from "./fairness.ts";
import { keepUndecided } from "./undecided.ts";

const coordinated = (wanted: number): Prepared => prepare(coordinatedConsensus, { wanted });

describe("the decisions that remain reachable", () => {
  it("two decisions are reachable if the first proposal wins, and one if the coordinator waits for all", () => {
    expect(classify(new Configurations(coordinated(1)))).toMatchObject({ initial: ["0", "1"], undecided: 0 });
    expect(classify(new Configurations(coordinated(3)))).toMatchObject({ initial: ["0"], bivalent: 0, undecided: 0 });
  });
});

describe("an adversary that orders the events", () => {
  it("the adversary keeps Paxos undecided forever without a crash: the steps repeat except for higher ballots", () => {
    const { fairness, crashed, decisions } = keepUndecided(prepare(flpScenario));
    expect({ crashed, decisions }).toEqual({ crashed: [], decisions: [null, null, null] });
    expect(fairness?.steps.every((count) => count > 0)).toBe(true);
    expect(fairness?.raised.map(({ name, by }) => `${name} + ${by}`).toSorted()).toEqual([
      "attempts + 1",
      "ballot + 3",
      "promised + 3",
      "refused + 3",
      "round + 1",
    ]);
  });

  it.each([1, 3])(
    "the adversary prevents a decision by crashing a coordinator that waits for %i proposals",
    (wanted) => {
      const { fairness, crashed, decisions } = keepUndecided(coordinated(wanted));
      expect(fairness).not.toBeNull();
      expect({ crashed, decisions }).toEqual({ crashed: ["p0"], decisions: [null, null, null] });
    },
  );
});

describe("a schedule is rejected", () => {
  const all = new Configurations(prepare(flpScenario));
  /** The timer of p0 expires again and again, and its messages never arrive. */
  const timeouts = (count: number): readonly number[] => {
    let here = all.initial;
    return Array.from({ length: count }, () => {
      const at = here.pending.findIndex((event) => all.kindOf(event) !== "message" && all.nodeOf(event) === 0);
      here = all.take(here, here.pending[at]!);
      return at;
    });
  };

  it("a schedule is rejected if only one process takes steps and no message arrives", () => {
    const steps = timeouts(4);
    expect(fairnessOf(all, steps, 2)).toMatch(/not where they were|takes no more steps|waits forever/);
  });

  it("a schedule is rejected if it ends while messages are in transit", () => {
    const steps = timeouts(2);
    expect(fairnessOf(all, steps, steps.length)).toBe("events are still pending");
  });

  it("a schedule is rejected if a process decides", () => {
    const { steps } = keepUndecided(prepare(flpScenario, { wayOut: "timing" }));
    const led = new Configurations(prepare(flpScenario, { wayOut: "timing" }));
    expect(fairnessOf(led, steps, steps.length - 1)).toMatch(/^a process decides in step/);
  });
});
