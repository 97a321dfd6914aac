import { type Bound, type SystemModel, stack } from "../../../../model/index.ts";
import {
  type AnyScenario,
  type Draw,
  integer,
  type ParameterValues,
  type Setup,
  scenario,
  toggle,
} from "../../../../tools/simulator/index.ts";
import { bestEffort, detector, perfectLinks, processes, reliable } from "../../broadcast/broadcasting.setup.ts";
import type { Consensus } from "../consensus.ts";
import { withAgreementBrokenIn } from "../known-limit.setup.ts";

import { regularConsensusProperties, uniformAgreement } from "../properties.ts";
import { decidesAlone, overlappingRounds, smallestWins } from "./fail-stop.story.ts";
import { floodingConsensus } from "./flooding.ts";
import { hierarchicalConsensus } from "./hierarchical.ts";
import { uniformFloodingConsensus } from "./uniform-flooding.ts";
import { uniformHierarchicalConsensus } from "./uniform-hierarchical.ts";

const failStop: SystemModel = { network: "reliable", nodes: "crash-stop", timing: "synchronous" };
const group = {
  n: integer("processes", 3, 2, 9),
  f: integer("processes that may crash", 2, 0, 8),
  lateMs: integer("milliseconds by which the last process proposes late; 0: each run draws it", 0, 0, 1_000),
};
const regular = { ...group, uniform: toggle("also check uniform agreement, which it does not promise", false) };

const proposals =
  (n: number, lateMs: number): Setup["workload"] =>
  (draw) =>
    Array.from({ length: n }, (_, node) => ({
      node,
      resumes: true,
      calls: [
        { request: "propose", args: [`v${node}`], afterMs: draw.pause("pause", 8) + (node === n - 1 ? lateMs : 0) },
      ],
    }));

const setupOf = (
  { n, f, lateMs, uniform = true }: ParameterValues<typeof group> & { readonly uniform?: boolean },
  { timing }: SystemModel,
  consensus: Bound<Consensus<string>>,
  crashWindowMs: number,
): Setup => ({
  processes: processes(n, consensus),
  workload: proposals(n, lateMs),
  // In some runs the last process proposes late, so that the others detect a crash before their first round ends.
  ...(lateMs === 0 && {
    swarm: (draw: Draw) => ({ workload: proposals(n, draw.pick("last process late", [0, 60, 60])) }),
  }),
  properties: [...regularConsensusProperties(), ...(uniform ? [uniformAgreement()] : [])],
  f,
  // Crashes matter only during the first messages. A false suspicion takes two timeouts of the detector.
  windowMs: timing === "synchronous" ? crashWindowMs : 200,
  patienceMs: 2_000,
  dials: { gstMs: 200, chaosDelayMsMax: 100 },
});

const notUniform = { id: "UC4", text: "Uniform agreement: a process may decide another value and then crash." };
const deciderCrashes = {
  change: "agreement must be uniform: a process decides, and crashes before the others learn its value",
  parameters: { uniform: true },
  violates: "UC4",
};
const falseSuspicion = {
  change: "messages are late, and the failure detector reports a live process as crashed",
  model: { timing: "eventually-synchronous" },
  violates: "C4",
} as const;

export const floodingScenario: AnyScenario = scenario({
  id: "consensus/flooding",
  title: "Flooding consensus: exchange all values and decide the smallest",
  about:
    "With a perfect failure detector, consensus needs no majority. Processes exchange the values that they know until a round passes without a new crash. Only correct processes agree: the consensus is regular, not uniform.",
  model: failStop,
  notClaimed: [
    notUniform,
    {
      id: "C4-overlap",
      text: "Agreement among more than three processes, if several crash and one of them loses its messages of two rounds. Random runs rarely find this; the story overlapping-rounds shows it.",
    },
  ],
  parameters: regular,
  setup: (values, model, rules, settings) => {
    const consensus = stack(floodingConsensus<string>(rules), {
      bestEffort: bestEffort(model),
      detector: detector(settings),
    });
    const setup = setupOf(values, model, consensus, 12);
    return values.n > 3 && values.f > 1 ? withAgreementBrokenIn("overlapping-rounds", "C4", setup) : setup;
  },
  tellingRun: smallestWins,
  moreTellingRuns: [overlappingRounds],
  counterexamples: [deciderCrashes, falseSuspicion],
});

export const hierarchicalScenario: AnyScenario = scenario({
  id: "consensus/hierarchical",
  title: "Hierarchical consensus: the first correct process imposes its value",
  about:
    "Processes decide one after the other, and each adopts the latest decision before its turn. The first one decides without asking. If it then crashes, the others may decide another value: the consensus is regular, not uniform.",
  model: failStop,
  notClaimed: [notUniform],
  parameters: regular,
  setup: (values, model, rules, settings) =>
    setupOf(
      values,
      model,
      stack(hierarchicalConsensus<string>(rules), { bestEffort: bestEffort(model), detector: detector(settings) }),
      12,
    ),
  tellingRun: decidesAlone,
  counterexamples: [deciderCrashes, falseSuspicion],
});

export const uniformFloodingScenario: AnyScenario = scenario({
  id: "consensus/flooding-uniform",
  title: "Uniform flooding consensus: f + 1 rounds for f crashes",
  about:
    "No process decides before the last round, so even one that crashes afterwards agrees with the others. Each crash can hide a value for one round: f rounds are too few.",
  model: failStop,
  parameters: { ...group, rounds: integer("rounds before the decision; 0 for f + 1", 0, 0, 9) },
  setup: (values, model, rules, settings) => {
    const rounds = values.rounds === 0 ? values.f + 1 : values.rounds;
    const module = uniformFloodingConsensus<string>({ ...rules, rounds });
    return setupOf(
      values,
      model,
      stack(module, { bestEffort: bestEffort(model), detector: detector(settings) }),
      10 * rounds,
    );
  },
  counterexamples: [
    { change: "only f rounds for f crashes", parameters: { f: 1, rounds: 1 }, violates: "UC4" },
    { ...falseSuspicion, violates: "UC4" },
  ],
});

export const uniformHierarchicalScenario: AnyScenario = scenario({
  id: "consensus/hierarchical-uniform",
  title: "Uniform hierarchical consensus: ask all before deciding",
  about:
    "The leader decides only after every live process has acknowledged its proposal. If it crashes, the next leader has the same value.",
  model: failStop,
  parameters: group,
  setup: (values, model, rules, settings) =>
    setupOf(
      values,
      model,
      stack(uniformHierarchicalConsensus<string>(rules), {
        links: perfectLinks(model),
        reliable: reliable(model),
        detector: detector(settings),
      }),
      25,
    ),
  counterexamples: [{ ...falseSuspicion, violates: "UC4" }],
});
