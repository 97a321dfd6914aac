import { afterEach, expect, it, vi } from "vitest";
import { prepare, runCampaign } from "../../tools/simulator/index.ts";
import { scenarios } from "./index.ts";

afterEach(() => void vi.restoreAllMocks());

it("the simulator warns about misspelt options, and gives no warning for the lab's scenarios", () => {
  const { mock } = vi.spyOn(process, "emitWarning").mockReturnValue();
  for (const scenario of scenarios) prepare(scenario);
  const prepared = prepare(scenarios[0]!, {}, { node: "byzantine" } as object, { rule: {} } as object);
  runCampaign(prepared, { runs: 1, seeds: 2 } as object);
  expect(mock.calls.map(([message]) => message)).toEqual(
    ["model.nodes", "rules", "seed"].map((name) => expect.stringContaining(`known option is "${name}"`)),
  );
});
