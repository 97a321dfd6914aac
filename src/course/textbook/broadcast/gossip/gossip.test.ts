import { expect, it } from "vitest";
import { prepare, runCampaign } from "../../../../tools/simulator/index.ts";
import { eagerGossipScenario, lazyGossipScenario, rumourScenario } from "./gossip.scenario.ts";

it.each([eagerGossipScenario, lazyGossipScenario, rumourScenario])(
  "$id holds if loss is so rare that the campaign has to force it",
  (gossip) => {
    const prepared = prepare(gossip, { loss: 1e-9 });
    for (let seed = 1; seed < 200; seed += 10) {
      const { verdicts } = runCampaign(prepared, { seed, runs: 10, cover: "outside" });
      expect(verdicts.map(({ verdict }) => verdict)).toEqual(["holds", "holds", "holds"]);
    }
  },
);
