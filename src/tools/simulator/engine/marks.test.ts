import { describe, expect, it } from "vitest";
import { unreachedMarks } from "../../../../test/conformance/suite.ts";
import { calls, type Talk, talking } from "../../../../test/support/talk.ts";
import { type Links, type Module, network, type SystemModel, stack } from "../../../model/index.ts";
import { runCampaign } from "../campaign/campaign.ts";
import { prepare } from "../scenario/prepare.ts";
import type { AnyScenario } from "../scenario/scenario.ts";
import { runOnce } from "./run.ts";

const model: SystemModel = { network: "reliable", nodes: "crash-stop", timing: "asynchronous" };

const marking = (mark: string, marks: readonly string[]): AnyScenario => {
  const module = (): Module<{ provides: Talk; uses: { links: Links<string> }; state: Record<never, never> }> => ({
    name: "marking",
    source: "a test",
    marks,
    init: () => ({}),
    upon: {
      request: { tell: (_s, io) => io.mark(mark), write: () => undefined, wait: () => undefined },
      links: { deliver: () => undefined },
    },
  });
  const script = calls(0, ["tell", 1, "a"], ["tell", 1, "b"]);
  return talking(model, [script], { stack: stack(module(), { links: network() }) });
};

describe("a mark", () => {
  it("a mark is counted across the runs of a campaign", () => {
    const { marks } = runCampaign(prepare(marking("rare", ["rare"])), { runs: 3 });
    expect([...marks]).toEqual([["marking: rare", 6]]);
  });

  it("a mark that no run reaches is reported by the conformance suite", () => {
    expect(unreachedMarks([marking("rare", ["rare", "never taken"])])).toEqual(["marking: never taken"]);
    expect(unreachedMarks([marking("rare", ["rare"])])).toEqual([]);
  });

  it("a mark that the module does not declare is a protocol error", () => {
    const [violation] = runOnce(prepare(marking("misspelt", ["rare"])), {
      kind: "seed",
      seed: 1,
      edits: [],
    }).violations;
    expect(violation?.clause).toMatch(/marking marks "misspelt", which is not declared in its marks: rare/);
  });
});
