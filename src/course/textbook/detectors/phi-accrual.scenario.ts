import { type Module, type NodeId, network, type Port, shared, stack } from "../../../model/index.ts";
import { at } from "../../../tools/checkers/index.ts";
import { type AnyScenario, integer, scenario, toggle } from "../../../tools/simulator/index.ts";
import { slowdownOf } from "../slow-network.setup.ts";
import { monotoneInSilence, orderedThresholds } from "./accrual.properties.ts";
import type { EventuallyPerfectFailureDetector } from "./failure-detector.ts";
import { type AccrualFailureDetector, type PhiAccrualRules, phiAccrual, suspicionThreshold } from "./phi-accrual.ts";
import { eventualStrongAccuracy, strongAccuracy, strongCompleteness } from "./properties.ts";
import { risingSuspicion } from "./rising-suspicion.story.ts";
import { watching } from "./watching.setup.ts";

interface Opinions extends Port {
  readonly requests: Record<never, never>;
  readonly indications: { readonly [name in "suspect" | "restore"]: (node: NodeId, caller: string) => void };
}

/** Indicates the level of suspicion, and the suspicions of two users that share the detector. */
const twoCallers: Module<{
  provides: Opinions;
  uses: {
    accrual: AccrualFailureDetector;
    eager: EventuallyPerfectFailureDetector;
    cautious: EventuallyPerfectFailureDetector;
  };
  state: Record<never, never>;
}> = {
  name: "two callers",
  source: "Hayashibara, Défago, Yared, Katayama 2004",
  init: () => ({}),
  upon: {
    request: {},
    accrual: { level: (_s, io, node, phi) => io.note(`φ(p${node}) =`, Math.round(phi * 10) / 10) },
    eager: {
      suspect: (_s, io, node) => io.up.suspect(node, "eager"),
      restore: (_s, io, node) => io.up.restore(node, "eager"),
    },
    cautious: {
      suspect: (_s, io, node) => io.up.suspect(node, "cautious"),
      restore: (_s, io, node) => io.up.restore(node, "cautious"),
    },
  },
};

export const phiAccrualScenario: AnyScenario = scenario({
  id: "detectors/phi-accrual",
  title: "φ-accrual: a level of suspicion, and a threshold per caller",
  about:
    "The detector learns how regularly heartbeats arrive. φ = 3 means that one heartbeat in 1,000 would be this late. An eager caller acts early and errs often; a cautious one waits. A burst of delays deceives both, because the estimate knows only the past.",
  model: { network: "reliable", nodes: "crash-stop", timing: "eventually-synchronous" },
  parameters: {
    n: integer("processes", 2, 2, 10),
    f: integer("processes that may crash", 1, 0, 9),
    eager: integer("threshold of the eager caller", 1, 1, 100),
    cautious: integer("threshold of the cautious caller", 8, 1, 100),
    accurate: toggle("also demand that the cautious caller never errs", false),
  },
  setup: ({ n, f, eager, cautious, accurate }, _model, rules: Partial<PhiAccrualRules>, settings) => {
    const slowdown = slowdownOf(settings);
    const times = { intervalMs: 40 * slowdown, deviationMsMin: 5 * slowdown };
    const accrual = shared(stack(phiAccrual({ ...times, rules }), { links: network() }));
    const callers = stack(twoCallers, {
      accrual,
      eager: stack(suspicionThreshold(eager), { accrual }),
      cautious: stack(suspicionThreshold(cautious), { accrual }),
    });
    return {
      ...watching(n, callers),
      properties: [
        at("accrual", monotoneInSilence("PHI1")),
        orderedThresholds("PHI2", "cautious"),
        at("cautious", strongCompleteness("EPFD1")),
        at("cautious", accurate ? strongAccuracy("PFD2", "suspect") : eventualStrongAccuracy("EPFD2", 300 * slowdown)),
      ],
      f,
      windowMs: 200,
      patienceMs: 800,
      dials: { gstMs: 200, chaosDelayMsMax: 100 },
    };
  },
  tellingRun: risingSuspicion,
  counterexamples: [
    {
      change: "a burst of delays: even the cautious caller suspects a live process",
      parameters: { accurate: true },
      violates: "PFD2",
    },
  ],
});
