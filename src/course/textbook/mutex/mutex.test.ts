import { describe, expect, it } from "vitest";
import { searchThatMustHold } from "../../../../test/support/must-hold.ts";
import { runsOf } from "../../../../test/support/scale.ts";
import { storyIndications } from "../../../../test/support/story-indications.ts";
import { prepare } from "../../../tools/simulator/index.ts";
import { fencingScenario } from "./fencing.scenario.ts";
import { lateWriteAccepted } from "./late-write.story.ts";
import { maekawaScenario } from "./permission.scenario.ts";
import { votingSet } from "./voting-sets.ts";

describe("Maekawa", () => {
  it("Maekawa's voting sets intersect for every group size", () => {
    for (let n = 1; n <= 30; n++) {
      const nodes = Array.from({ length: n }, (_, at) => 2 * at);
      const sets = nodes.map((self) => votingSet({ nodes, self }));
      expect(sets.filter((one) => sets.some((other) => !one.some((node) => other.includes(node))))).toEqual([]);
    }
  });

  it.each([5, 7])(
    "Maekawa does not deadlock with %i processes, even if requests overtake each other in a queue",
    (n) => {
      const { verdicts } = searchThatMustHold(prepare(maekawaScenario, { n }), {
        runs: runsOf(20, 1_000),
        cover: "outside",
      });
      expect(verdicts.map(({ verdict }) => verdict)).toEqual(["holds", "holds"]);
    },
  );
});

describe("the late write of a paused lock holder", () => {
  const isWrite = (answer: string): boolean => answer.startsWith("storage");

  it("with fencing, the late write of a paused lock holder is refused", () => {
    expect(storyIndications(fencingScenario).filter(isWrite)).toEqual(['storage stored [["b1"],2]']);
  });

  it("without fencing, the late write of a paused lock holder overwrites an update", () => {
    expect(storyIndications(fencingScenario, lateWriteAccepted).filter(isWrite)).toEqual([
      'storage stored [["b1"],2]',
      'storage stored [["a1"],1]',
    ]);
  });
});
