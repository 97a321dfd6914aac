import { network, type Signed, type SystemModel, stack } from "../../../../model/index.ts";
import type { AnyProperty } from "../../../../tools/checkers/index.ts";
import { type AnyScenario, integer, type Setup, scenario, toggle } from "../../../../tools/simulator/index.ts";
import { processes } from "../../broadcast/broadcasting.setup.ts";
import { retryingProposer } from "../../consensus/log/retrying-proposer.ts";
import { consensusWithoutValidity } from "../../consensus/properties.ts";
import { hotStuffLog } from "../hotstuff/hotstuff.setup.ts";
import { byzantineLabels } from "../labels.setup.ts";
import { type ByzantineConsensusOptions, byzantineConsensus } from "./byzantine-consensus.ts";
import { strongValidity, weakValidity } from "./properties.ts";

type Proposal = Signed<{ readonly proposal: string | null }>;

const model: SystemModel = { network: "reliable", nodes: "byzantine", timing: "eventually-synchronous" };
const group = { n: integer("processes", 4, 2, 13), f: integer("processes that may be faulty", 1, 0, 4) };

/** In some runs the proposals all differ. In the others there are two values, and the honest processes may be unanimous. */
const proposals =
  (n: number): Setup["workload"] =>
  (draw) => {
    const allDiffer = draw.chance("all differ", 0.5);
    return Array.from({ length: n }, (_, node) => {
      const value = allDiffer ? `v${node}` : draw.pick("value", ["attack", "attack", "retreat"]);
      return { node, calls: [{ request: "propose", args: [value], afterMs: draw.pause("pause", 50) }] };
    });
  };

const setupOf = (n: number, f: number, options: ByzantineConsensusOptions, validity: readonly AnyProperty[]): Setup => {
  const log = stack(retryingProposer<Proposal>({ retryMs: 400 }), { log: hotStuffLog<Proposal>(), peers: network() });
  return {
    processes: processes(n, stack(byzantineConsensus<string>(options), { log })),
    workload: proposals(n),
    properties: [...consensusWithoutValidity(), ...validity],
    f,
    roundOf: "view",
    windowMs: 100,
    patienceMs: 1_000 * n,
    adversaryIn: "consensus/flp",
    dials: { gstMs: 100, chaosDelayMsMax: 60, syncMsMax: 2 },
  };
};

export const weakConsensusScenario: AnyScenario = scenario({
  id: "byzantine/weak-consensus",
  title: "Weak Byzantine consensus: all agree, perhaps on a liar's value",
  about:
    "The first proposal that HotStuff commits is the decision. Weak validity demands a sensible value only if no process is faulty. A liar can impose its value even on processes that are unanimous.",
  model,
  notClaimed: [{ id: "BC2", text: "Strong validity: a value that only a liar proposed may be decided." }],
  labels: byzantineLabels,
  parameters: { ...group, strong: toggle("also check strong validity, which it does not promise", false) },
  setup: ({ n, f, strong }, _model, rules) =>
    setupOf(n, f, { ...rules, validity: "weak" }, [weakValidity(), ...(strong ? [strongValidity()] : [])]),
  counterexamples: [
    {
      change: "validity must be strong, and a liar's proposal comes first",
      parameters: { strong: true },
      violates: "BC2",
    },
  ],
});

export const strongConsensusScenario: AnyScenario = scenario({
  id: "byzantine/strong-consensus",
  title: "Strong Byzantine consensus: a liar cannot impose its value",
  about:
    "HotStuff orders the signed proposals. A value needs f + 1 proposers, so one of them is honest. If the first 2f + 1 proposals have no such value, the honest processes disagree, and all decide null.",
  model,
  labels: byzantineLabels,
  parameters: group,
  setup: ({ n, f }, _model, rules) => setupOf(n, f, rules, [strongValidity()]),
  counterexamples: [{ change: "n = 3f: three processes tolerate no liar", parameters: { n: 3 }, violates: "BC2" }],
});
