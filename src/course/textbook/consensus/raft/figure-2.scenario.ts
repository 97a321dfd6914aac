import { network, stack } from "../../../../model/index.ts";
import { linearizableRegister, properties } from "../../../../tools/checkers/index.ts";
import {
  type AnyScenario,
  choice,
  type Draw,
  integer,
  type Setup,
  scenario,
  toggle,
} from "../../../../tools/simulator/index.ts";
import { withFourProcesses } from "../../four-processes.setup.ts";
import { operationTermination } from "../../registers/properties.ts";
import { manyWriters } from "../../registers/register-workload.setup.ts";
import { slowdownOf } from "../../slow-network.setup.ts";
import { figure8, limitsOf, nameOf } from "./explored-goals.setup.ts";
import { figure2 } from "./figure-2.ts";
import { figure2Views } from "./figure-2.views.ts";
import type { Figure2Message, Figure2Rules } from "./figure-2-types.ts";
import { figure8Story, splitVote, staleLeader } from "./figure-8.story.ts";
import { oneVote, raftProperties } from "./invariants/figure-3.properties.ts";
import { raftInvariants } from "./invariants/log-safety.properties.ts";
import { raftViews } from "./invariants/state-views.properties.ts";
import { raftLabels } from "./labels.setup.ts";
import { proposingLeader } from "./proposing-leader.ts";
import { type Operation, registerOnFigure2 } from "./register-on-figure-2.ts";

const timing = { electionTimeoutMs: 60, heartbeatMs: 25 } as const;

const operationsUsual = 3;
const operationsDrawnMax = 12;

interface Bounds {
  readonly n: number;
  readonly terms: number;
  readonly entries: number;
  readonly commands: number;
  readonly heartbeats: boolean;
}

/**
 * A setup that is small enough for an exhaustive search: leaders propose by themselves, and terms and logs are limited.
 */
const explored = (
  { n, terms, entries, commands, heartbeats }: Bounds,
  rules: Partial<Figure2Rules>,
  commandOf?: (number: number) => string,
): Setup => {
  const log = stack(figure2<string>({ ...timing, rules }), { links: network<Figure2Message<string>>("raft") });
  const server = stack(proposingLeader(commands, commandOf), { log });
  return {
    processes: Array.from({ length: n }, (_, node) => ({ name: nameOf(node), stack: server })),
    workload: () => [],
    properties: raftViews("log"),
    goals: n === 3 ? figure8 : [],
    f: 0,
    faults: { crashes: 0 },
    bounds: {
      limits: limitsOf(terms, entries),
      settles: "at once",
      dormant: heartbeats ? [] : ["log.heartbeat"],
      foreseenMax: 400_000,
    },
    windowMs: 700,
    patienceMs: 1,
  };
};

/** The one-page Raft of figure 2, checked against every property that the production Raft must satisfy too. */
export const figure2Scenario: AnyScenario = scenario({
  id: "consensus/raft-figure-2",
  title: "Raft on one page: leader election and log replication",
  about:
    "Figure 2 of the Raft paper, line by line, and nothing else. A majority elects a leader; the leader appends commands to its log, copies the log to the others, and commits an entry of its own term once a majority has it. That commits all earlier entries too.",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "eventually-synchronous" },
  labels: raftLabels,
  views: figure2Views,
  parameters: {
    n: integer("servers", 3, 1, 7),
    f: integer("servers that may stop for good", 1, 0, 3),
    operations: integer("operations of each process; 0: each run draws them, and some timeouts", 0, 0, 50),
    user: choice(
      "what uses the log: a register with clients, the leader itself, for `quorate explore`, or a leader whose commands differ",
      ["register", "leader", "writing-leader"],
    ),
    terms: integer("terms that an exhaustive search explores, if the leader uses the log", 2, 1, 9),
    entries: integer("entries of a log in that search", 2, 1, 20),
    commands: integer("commands of each leader in that search", 1, 0, 9),
    heartbeats: toggle("whether leaders send heartbeats in that search", false),
  },
  setup: ({ user, ...values }, _model, rules: Partial<Figure2Rules>, settings) => {
    if (user === "leader") return explored(values, rules);
    if (user === "writing-leader") return explored(values, rules, (number) => `x=${number}`);
    const { n, f, operations } = values;
    const serversOf = (heartbeatMs: number, retryMs: number) => {
      const log = stack(figure2<Operation>({ ...timing, heartbeatMs, rules }), {
        links: network<Figure2Message<Operation>>("raft"),
      });
      const register = registerOnFigure2(retryMs * slowdownOf(settings));
      const server = stack(register, { log, peers: network<Operation>("clients") });
      return Array.from({ length: n }, (_, node) => ({ name: nameOf(node), stack: server }));
    };
    // Slow disks and rare retries keep entries on a minority while leaders change.
    const swarm = (draw: Draw) => ({
      processes: serversOf(draw.pick("heartbeat", [timing.heartbeatMs, 10]), draw.pick("retry", [80, 400])),
      workload: manyWriters(n, draw.pick("operations", [operationsUsual, 6, operationsDrawnMax]), 80),
      faults: { crashes: draw.pick("crashes", [4, 12]) },
      dials: { syncMsMax: draw.pick("longest sync", [20, 60]) },
    });
    return {
      processes: serversOf(timing.heartbeatMs, 80),
      workload: manyWriters(n, operations || operationsUsual, 80),
      ...(operations === 0 && { swarm }),
      properties: properties(
        operationTermination("NNAR1"),
        ...raftProperties("log"),
        ...raftInvariants("log").filter(({ id }) => id !== "ReadsAreFresh"),
        oneVote("log", "links"),
        linearizableRegister("LIN"),
      ),
      f,
      faults: { crashes: 4, partitions: 3 },
      windowMs: 700,
      patienceMs: 1_500 * Math.max(3, operations || operationsDrawnMax),
      adversaryIn: "consensus/flp",
      dials: { gstMs: 300, chaosDelayMsMax: 60, syncMsMax: 20 },
    };
  },
  tellingRun: splitVote,
  moreTellingRuns: [staleLeader, figure8Story],
  counterexamples: [{ change: "a majority stops", parameters: { f: 2 }, violates: "NNAR1" }],
});

/** The scenario of figure 2 with four servers. */
export const evenFigure2Scenario: AnyScenario = withFourProcesses(figure2Scenario);
