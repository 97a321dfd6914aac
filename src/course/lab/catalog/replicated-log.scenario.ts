import { type Bound, majorityOf, network, stack } from "../../../model/index.ts";
import { raft } from "../../../service/consensus/raft/raft.ts";
import { type AnyScenario, choice, integer, scenario } from "../../../tools/simulator/index.ts";
import { hotStuffLog } from "../../textbook/byzantine/hotstuff/hotstuff.setup.ts";
import type { CommandLog } from "../../textbook/consensus/log/command-log.ts";
import { logLabels } from "../../textbook/consensus/log/labels.setup.ts";
import { commands, logModel, logSetup, withCrashesOf } from "../../textbook/consensus/log/log.setup.ts";
import { multiPaxos } from "../../textbook/consensus/log/multi-paxos.ts";
import { viewstampedReplication } from "../../textbook/consensus/log/viewstamped.ts";
import { figure2CommandLog, raftCommandLog } from "../../textbook/consensus/raft/command-log.ts";
import { figure2 } from "../../textbook/consensus/raft/figure-2.ts";
import { raftLabels } from "../../textbook/consensus/raft/labels.setup.ts";
import { sessionLink } from "../../textbook/links/index.ts";
import { countedQuorums } from "../../textbook/registers/quorums.ts";

const timing = { electionTimeoutMs: 60, heartbeatMs: 25 };

/** Every protocol that offers a `CommandLog`, for `n` replicas of which `f` may stop. */
export const commandLogs: { readonly [protocol: string]: (n: number, f: number) => Bound<CommandLog<string>> } = {
  "multi-paxos": () => stack(multiPaxos<string>(), { links: network() }),
  "flexible-paxos": (n, f) => {
    const q1 = Math.max(n - f, majorityOf(n));
    return stack(multiPaxos<string>({ quorums: countedQuorums(q1, n + 1 - q1) }), { links: network() });
  },
  viewstamped: () => stack(viewstampedReplication<string>(), { links: network() }),
  raft: () =>
    stack(raftCommandLog<string>(), {
      raft: stack(raft<string, never>(timing), {
        sessions: stack(sessionLink({ resendMs: 40, attemptsMax: 3 }), { fairLoss: network() }),
      }),
    }),
  "raft-figure-2": () =>
    stack(figure2CommandLog<string>(), { raft: stack(figure2<string | null>(timing), { links: network() }) }),
  hotstuff: () => hotStuffLog(),
};

export const replicatedLogScenario: AnyScenario = scenario({
  id: "consensus/log",
  title: "One replicated log, six interchangeable protocols",
  labels: { ...raftLabels, ...logLabels },
  about:
    "The workload, the faults and the properties stay the same, and the parameter protocol picks the log. One exception: Viewstamped Replication keeps its log in memory, so only f of its replicas crash in a run.",
  model: logModel,
  parameters: {
    protocol: choice("the protocol that replicates the log", Object.keys(commandLogs)),
    n: integer("replicas", 4, 3, 9),
    f: integer("replicas that may stop for good", 1, 0, 4),
    commands: { ...commands, default: 2 },
  },
  setup: ({ protocol, ...size }, model) => {
    const setup = { ...logSetup(size, model, () => commandLogs[protocol]!(size.n, size.f)), patienceMs: 20_000 };
    return protocol === "viewstamped" ? withCrashesOf(size.f, setup) : setup;
  },
  counterexamples: [
    {
      change: "a replica lies, which Multi-Paxos does not tolerate",
      model: { network: "reliable", nodes: "byzantine" },
      parameters: { n: 3 },
      violates: "LOG1",
    },
  ],
});
