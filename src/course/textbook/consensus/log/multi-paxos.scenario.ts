import { network, stack } from "../../../../model/index.ts";
import { type AnyScenario, integer, scenario, UsageError } from "../../../../tools/simulator/index.ts";
import { withFourProcesses } from "../../four-processes.setup.ts";
import { countedQuorums } from "../../registers/quorums.ts";
import { slowdownOf } from "../../slow-network.setup.ts";
import { withInvariants } from "../invariants/with-invariants.setup.ts";
import { multiPaxosInvariants } from "../paxos/invariants/paxos.properties.ts";
import { logLabels } from "./labels.setup.ts";
import { drawnCommands, logModel, logSetup } from "./log.setup.ts";
import { disjointQuorums, holeInTheLog } from "./multi-paxos.story.ts";
import { multiPaxos } from "./multi-paxos.ts";

export const multiPaxosScenario: AnyScenario = scenario({
  id: "consensus/multi-paxos",
  title: "Multi-Paxos: a stable leader, a log, and its holes",
  about:
    "The leader runs phase 1 once for all slots. Each command then costs one round trip. Slots are chosen in any order, so a crashed leader may leave holes. The next leader fills them with no-ops.",
  model: logModel,
  labels: logLabels,
  parameters: {
    n: integer("replicas", 3, 1, 9),
    f: integer("replicas that may stop for good", 1, 0, 4),
    commands: drawnCommands,
  },
  setup: (size, model, rules, settings) =>
    withInvariants(
      multiPaxosInvariants("log", size.n),
      model,
      logSetup(size, model, () => stack(multiPaxos<string>(rules), { links: network() }), slowdownOf(settings)),
    ),
  tellingRun: holeInTheLog,
  counterexamples: [
    { change: "a majority stops", model: { nodes: "crash-stop" }, parameters: { f: 2 }, violates: "LOG4" },
  ],
});

/**
 * Multi-Paxos with four replicas. A leader then needs two other replicas, so it matters that it counts each of them
 * only once.
 */
export const evenMultiPaxosScenario: AnyScenario = withFourProcesses(multiPaxosScenario);

export const flexiblePaxosScenario: AnyScenario = scenario({
  id: "consensus/flexible-paxos",
  title: "Flexible Paxos: commit without a majority",
  about:
    "Only quorums of different phases must intersect: q1 + q2 > n. Here two of four replicas commit a command, and three elect a leader. The smaller the quorum for commands, the fewer crashes an election tolerates.",
  model: logModel,
  labels: logLabels,
  parameters: {
    n: integer("replicas", 4, 1, 9),
    q1: integer("replicas in a quorum of phase 1, which elects a leader", 3, 1, 9),
    q2: integer("replicas in a quorum of phase 2, which chooses a command", 2, 1, 9),
    commands: drawnCommands,
  },
  setup: ({ q1, q2, ...size }, model, rules, settings) => {
    const f = size.n - Math.max(q1, q2);
    if (f < 0) throw new UsageError(`a quorum cannot exceed the ${size.n} replicas: lower q1 and q2, or raise n`);
    const quorums = countedQuorums(q1, q2);
    const replica = stack(multiPaxos<string>({ ...rules, quorums }), { links: network() });
    return withInvariants(
      multiPaxosInvariants("log", size.n, quorums),
      model,
      logSetup({ ...size, f }, model, () => replica, slowdownOf(settings)),
    );
  },
  tellingRun: disjointQuorums,
  counterexamples: [
    { change: "q1 + q2 = n: a new leader can miss a chosen command", parameters: { q1: 2 }, violates: "LOG1" },
  ],
});
