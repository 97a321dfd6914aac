import { network, stack } from "../../../../model/index.ts";
import {
  type AnyScenario,
  choice,
  integer,
  type Setup,
  scenario,
  UsageError,
} from "../../../../tools/simulator/index.ts";
import { logModel, logSetup } from "../../consensus/log/log.setup.ts";
import { byzantineLabels } from "../labels.setup.ts";
import { noObstruction } from "./duties.properties.ts";
import { hotStuffLog } from "./hotstuff.setup.ts";
import { threeChain } from "./hotstuff.story.ts";
import { type LeaderLie, lyingLeader } from "./lying-leader.ts";
import { noCertifiedFork, oneVotePerView, responsiveness } from "./properties.ts";
import { backoff, commitRule, noForcedView, validCertificates, votingRule } from "./rules.properties.ts";

const liar = 0;
/** The numbers of commands that a run may draw. A search without random runs uses the first number. */
const commandCounts = [1, 1, 2];

export const hotStuffScenario: AnyScenario = scenario({
  id: "byzantine/hotstuff",
  title: "HotStuff: a chain of certified blocks, with a new leader for each",
  about:
    "Replicas send signed votes to the leader, who combines them into a certificate. Three certified blocks in consecutive views commit the first. A new leader needs only the highest certificate. The pacemaker ends views that take too long.",
  model: { ...logModel, nodes: "byzantine" },
  notClaimed: [
    { id: "LOG3", text: "Validity: a liar may propose any command. To tell them apart, clients sign theirs." },
  ],
  labels: byzantineLabels,
  parameters: {
    n: integer("replicas", 4, 2, 13),
    f: integer("replicas that may be faulty", 1, 0, 4),
    commands: integer("commands that each replica proposes; 0: each run draws a number", 0, 0, 50),
    lies: choice("random lies of any replica, or what p0 does whenever it leads", [
      "random",
      "old-parent",
      "two-blocks",
      "own-votes",
      "hidden-fork",
    ]),
  },
  setup: ({ lies, n, f, commands: count }, model, rules: { readonly bug?: string }) => {
    if (lies !== "random" && model.nodes !== "byzantine") throw new UsageError(`lies=${lies} needs --nodes byzantine`);
    const counts = count === 0 ? commandCounts : [count];
    const logsOf = (commands: number, options: object): Setup =>
      logSetup({ n, f, commands }, model, (node) =>
        node === liar && lies !== "random"
          ? hotStuffLog(options, stack(lyingLeader(lies as LeaderLie), { links: network("blocks") }))
          : hotStuffLog(options),
      );
    const plain = logsOf(counts[0]!, rules);
    const restarts = model.nodes === "byzantine" ? { restarts: true, crashes: 4, downMsMax: 120 } : {};
    return {
      ...plain,
      properties: [
        ...plain.properties,
        oneVotePerView(),
        responsiveness(),
        noCertifiedFork(),
        validCertificates(),
        votingRule(),
        commitRule(rules.bug === "two-chain" ? 2 : 3),
        noForcedView(),
        backoff(),
        noObstruction(),
      ],
      faults: { ...plain.faults, outsider: true, ...(lies === "random" ? restarts : { traitors: 0, crashes: 0 }) },
      plan: lies === "random" ? [] : [{ kind: "byzantine", at: 0, node: liar, behaviour: "replay" }],
      roundOf: "view",
      patienceMs: 1_500 * n * Math.max(...counts),
      // With one replica silent, a commit needs three views in a row without loss.
      dials: { ...plain.dials, gstMs: 200, loss: 0.02 },
      swarm(draw) {
        const { processes, workload, windowMs } = logsOf(draw.pick("commands", counts), {
          viewTimeoutMs: draw.pick("view timeout", [80, 40, 25, 40, 8]),
          idleMs: draw.pick("wait for a command", [25, 10]),
          ...rules,
        });
        return { processes, workload, windowMs: windowMs! };
      },
    };
  },
  tellingRun: threeChain,
  counterexamples: [{ change: "n = 3f: one faulty replica stops the others", parameters: { n: 3 }, violates: "LOG4" }],
});
