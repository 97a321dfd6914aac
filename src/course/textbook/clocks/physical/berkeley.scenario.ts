import { type Bound, network, stack } from "../../../../model/index.ts";
import { properties } from "../../../../tools/checkers/index.ts";
import { type AnyScenario, integer, scenario } from "../../../../tools/simulator/index.ts";
import { slowdownOf } from "../../slow-network.setup.ts";
import { clockLabels } from "../labels.setup.ts";
import { clocksAgree } from "../properties.ts";
import { berkeley, type ClockGroup } from "./berkeley.ts";

export const berkeleyScenario: AnyScenario = scenario({
  id: "clocks/berkeley",
  title: "Berkeley algorithm: clocks that agree without a true time",
  about:
    "The coordinator reads all clocks, computes the mean, and tells every process, itself included, how to correct its clock.",
  model: { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" },
  labels: clockLabels,
  parameters: {
    n: integer("processes", 4, 2, 20),
    offsetMs: integer("largest difference of a wall clock from true time", 5_000, 0, 2_000_000),
    f: integer("processes that may crash", 1, 0, 19),
  },
  setup: ({ n, offsetMs, f }, _model, _rules, settings) => {
    const group: Bound<ClockGroup> = stack(berkeley({ master: 0, patienceMs: 100 * slowdownOf(settings) }), {
      links: network(),
    });
    return {
      processes: Array.from({ length: n }, (_, node) => ({ name: node === 0 ? "master" : `p${node}`, stack: group })),
      workload: () => [{ node: 0, calls: [{ request: "synchronise", args: [] }] }],
      properties: properties(clocksAgree("BK1")),
      dials: { clockOffsetMsMax: offsetMs },
      f,
      windowMs: 200,
      patienceMs: 500,
    };
  },
  counterexamples: [
    {
      change: "clocks drift by 10 % during the exchange",
      parameters: { driftPartsPerMillion: 100_000 },
      violates: "BK1",
    },
  ],
});
