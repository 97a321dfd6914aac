import { type Bound, network, shared, stack } from "../../../../model/index.ts";
import {
  type AnyScenario,
  choice,
  type Draw,
  numbered,
  type Script,
  scenario,
} from "../../../../tools/simulator/index.ts";
import { bestEffortBroadcast } from "../../broadcast/index.ts";
import { increasingTimeout } from "../../detectors/index.ts";
import { monarchicalLeaderDetector } from "../../election/index.ts";
import { type Binary, benOr } from "../ben-or/ben-or.ts";
import type { Consensus } from "../consensus.ts";
import { paxosLabels } from "../labels.setup.ts";
import { consensusProperties } from "../properties.ts";
import { leaderOracle } from "./leader-oracle.ts";
import { paxos } from "./paxos.ts";

/** The ways around FLP: what can be added to an asynchronous system so that every run decides. */
type WayOut = "none" | "timing" | "detector" | "coin";
const waysOut: readonly WayOut[] = ["none", "timing", "detector", "coin"];

const n = 3;
const pace = { attemptsMax: Number.POSITIVE_INFINITY };

const consensusWith = (wayOut: WayOut): Bound<Consensus<Binary>> => {
  switch (wayOut) {
    case "none":
      return paxos<Binary>(pace);
    case "timing": {
      const detector = stack(increasingTimeout({ stepMs: 40 }), { links: network() });
      return paxos<Binary>({ ...pace, leader: shared(stack(monarchicalLeaderDetector(), { detector })) });
    }
    case "detector":
      return paxos<Binary>({ ...pace, leader: shared(stack(leaderOracle({ leader: 0, afterMs: 200 }), {})) });
    case "coin":
      return stack(benOr({ f: 1 }), { bestEffort: stack(bestEffortBroadcast(), { links: network() }) });
  }
};

/** p0 proposes 0 and p1 proposes 1. Ben-Or needs a proposal of every process. */
const proposals =
  (wayOut: WayOut) =>
  (draw: Draw): readonly Script[] =>
    ([0, 1, 0] as const).slice(0, wayOut === "none" ? 2 : n).map((value, node) => ({
      node,
      calls: [{ request: "propose", args: [value], afterMs: draw.pause("pause", 60), until: ["decide"] }],
    }));

export const flpScenario: AnyScenario = scenario({
  id: "consensus/flp",
  title: "FLP: an adversary that delays messages keeps Paxos undecided forever",
  about:
    "Random schedules decide. The adversary always delivers a message after which both 0 and 1 can still be decided. No process crashes and every message arrives, yet no process decides. Three ways out: a bound on delays, a failure detector, or a coin.",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  labels: paxosLabels,
  parameters: { wayOut: choice("what the processes have in addition", waysOut) },
  setup: ({ wayOut }) => {
    const consensus = consensusWith(wayOut as WayOut);
    return {
      processes: Array.from({ length: n }, (_, node) => ({ ...numbered(node), stack: consensus })),
      workload: proposals(wayOut as WayOut),
      properties: consensusProperties(wayOut === "none" ? "it proposes" : "all propose"),
      f: 1,
      // The oracle names p0.
      ...(wayOut === "detector" ? { faults: { crashes: 1, candidates: [1, 2] } } : {}),
      windowMs: 400,
      patienceMs: 20_000,
      ...(wayOut === "none" ? { adversaryIn: "consensus/flp" } : {}),
      adversary: { decides: "decide", violates: "C1", ...(wayOut === "timing" ? { boundedAfter: 40 } : {}) },
    };
  },
});
