import { network, stack } from "../../../model/index.ts";
import { type AnyScenario, choice, integer, numbered, scenario } from "../../../tools/simulator/index.ts";
import { swim } from "./swim.ts";

/** The group of `quorate swim demo`, which injects the faults itself. Its links add no delay and lose nothing. */
export const swimGroup: AnyScenario = scenario({
  id: "membership/swim-group",
  title: "A group of SWIM members",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" },
  parameters: {
    n: integer("processes", 6, 3, 32),
    periodMs: integer("time between two probes", 100, 20, 60_000),
    selection: choice("how the target of a probe is selected", ["round-robin", "random"]),
  },
  setup: ({ n, periodMs, selection }) => {
    const member = swim({ periodMs, selection: selection === "random" ? "random" : "round-robin" });
    return {
      processes: Array.from({ length: n }, (_, node) => ({
        ...numbered(node),
        stack: stack(member, { links: network() }),
        knows: [(node + n - 1) % n],
      })),
      workload: () => [],
      properties: [],
      windowMs: Number.MAX_SAFE_INTEGER / 1_000,
      dials: { delayMsMin: 0, delayMsMax: 0, loss: 0, duplication: 0 },
    };
  },
});
