import { type AnyScenario, integer, scenario } from "../../../tools/simulator/index.ts";
import { idsFrom, processesOf } from "../roles.setup.ts";
import { slowdownOf, timeoutOf } from "../slow-network.setup.ts";
import { commitLabels } from "./labels.setup.ts";
import { newLeaderCommits } from "./paxos-commit.story.ts";
import { type PaxosCommitOptions, paxosCommit } from "./paxos-commit.ts";
import { nonBlockingCommitProperties } from "./properties.ts";
import { transactionsOf } from "./two-phase-commit.scenario.ts";

const timeoutMsDefault = 60;

export const paxosCommitScenario: AnyScenario = scenario({
  id: "commit/paxos",
  title: "Paxos Commit: the votes outlive the coordinator",
  about:
    "Participants send their votes to a majority of acceptors. If the leader fails, another one reads the votes from a majority, and proposes no for each that is missing. If that vote was only late, Paxos chooses one of the two. Unlike three-phase commit, it stays safe in a partition.",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "eventually-synchronous" },
  labels: commitLabels,
  parameters: {
    acceptors: integer("acceptors, each of which can lead", 3, 1, 9),
    participants: integer("participants", 2, 1, 10),
    transactions: integer("transactions", 2, 1, 20),
    noOneIn: integer("one vote in this many is a no; 0 for none", 12, 0, 100),
    f: integer("processes that may stay down", 1, 0, 9),
    timeoutMs: integer(
      "milliseconds without an outcome after which a new ballot begins; the default follows the delays",
      timeoutMsDefault,
      10,
      10_000,
    ),
  },
  setup: (values, { nodes }, { bug }: Pick<PaxosCommitOptions, "bug">, settings) => {
    const { f } = values;
    const timeoutMs = timeoutOf(values.timeoutMs, timeoutMsDefault, slowdownOf(settings));
    const participants = idsFrom(values.acceptors, values.participants);
    const roles = paxosCommit({ acceptors: idsFrom(0, values.acceptors), participants, timeoutMs, bug });
    return {
      processes: [
        ...processesOf("acceptor", values.acceptors, roles.acceptor),
        ...processesOf("participant", values.participants, roles.participant),
      ],
      workload: transactionsOf(participants, values.transactions, values.noOneIn),
      properties: nonBlockingCommitProperties(participants),
      f,
      faults: nodes === "crash-recovery" ? { crashes: f + 2 } : {},
      windowMs: 200,
      patienceMs: 200 * timeoutMs,
      adversaryIn: "consensus/flp",
      dials: { gstMs: 150, chaosDelayMsMax: 80 },
    };
  },
  tellingRun: newLeaderCommits,
  counterexamples: [
    {
      change: "a single acceptor, which is two-phase commit: its crash blocks the participants",
      model: { nodes: "crash-stop" },
      parameters: { acceptors: 1, transactions: 1 },
      violates: "NBAC1",
    },
  ],
});
