import { network, shared, stack } from "../../../../model/index.ts";
import { type AnyScenario, integer, numbered, scenario } from "../../../../tools/simulator/index.ts";
import { increasingTimeout } from "../../detectors/index.ts";
import { monarchicalLeaderDetector } from "../../election/index.ts";
import { paxosLabels } from "../labels.setup.ts";
import { consensusProperties } from "../properties.ts";
import { proposals } from "./paxos.scenario.ts";
import { paxos } from "./paxos.ts";

export const ledPaxosScenario: AnyScenario = scenario({
  id: "consensus/paxos-led",
  title: "Paxos with a leader: stop duelling proposers",
  about:
    "Only the process that is trusted as leader proposes. While suspicions come and go, two leaders may duel; afterwards one remains and decides. Without any bound on delays there is no reliable leader election, so it may never decide.",
  model: { network: "reliable", nodes: "crash-stop", timing: "unknown-bound" },
  alsoModels: [{ network: "reliable", nodes: "crash-stop", timing: "eventually-synchronous" }],
  labels: paxosLabels,
  parameters: {
    n: integer("processes", 3, 1, 9),
    f: integer("processes that may stop", 1, 0, 4),
    retryMs: integer("milliseconds of a proposer's first timeout", 40, 1, 10_000),
  },
  setup: ({ n, f, retryMs }) => {
    const leader = shared(
      stack(monarchicalLeaderDetector(), { detector: stack(increasingTimeout({ stepMs: 40 }), { links: network() }) }),
    );
    const consensus = paxos<string>({ leader, retryMs });
    return {
      processes: Array.from({ length: n }, (_, node) => ({ ...numbered(node), stack: consensus })),
      workload: proposals(n, 60),
      properties: consensusProperties("all propose"),
      f,
      adversaryIn: "consensus/flp",
      windowMs: 400,
      patienceMs: 10_000,
      dials: { gstMs: 300 },
    };
  },
  counterexamples: [{ change: "a majority crashes", parameters: { f: 2 }, violates: "C1" }],
});
