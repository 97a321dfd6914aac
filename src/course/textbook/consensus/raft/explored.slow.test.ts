import { expect, it } from "vitest";
import { explore } from "../../../../tools/explorer/index.ts";
import { prepare } from "../../../../tools/simulator/index.ts";
import { figure2Scenario } from "./figure-2.scenario.ts";

// The same as `quorate explore consensus/raft-figure-2 --set user=leader --seconds 600`.
it("figure 2 holds in every order of events, with three servers, two terms and two entries", () => {
  const options = { symmetry: true, reduction: true, crashesMax: 0 } as const;
  const { complete, verdicts } = explore(prepare(figure2Scenario, { user: "leader" }), options);
  expect(complete).toBe(true);
  expect(verdicts.filter(({ verdict }) => verdict !== "holds")).toEqual([]);
});
