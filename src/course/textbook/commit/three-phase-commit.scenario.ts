import { type AnyScenario, integer, scenario } from "../../../tools/simulator/index.ts";
import { idsFrom, processesOf } from "../roles.setup.ts";
import { slowdownOf, timeoutOf } from "../slow-network.setup.ts";
import { commitLabels } from "./labels.setup.ts";
import { nonBlockingCommitProperties } from "./properties.ts";
import { splitDecision, survivorsDecide } from "./three-phase-commit.story.ts";
import { type ThreePhaseOptions, threePhaseCommit } from "./three-phase-commit.ts";
import { transactionsOf } from "./two-phase-commit.scenario.ts";

const roundMsUsual = 25;

export const threePhaseCommitScenario: AnyScenario = scenario({
  id: "commit/three-phase",
  title: "Three-phase commit: survives crashes, but not a partition",
  about:
    "No process commits while a live one is still uncertain. So if the coordinator crashes, the survivors can decide: they commit if one of them received the precommit, and abort otherwise. In a partition both sides apply this rule, and one commits while the other aborts.",
  model: { network: "reliable", nodes: "crash-stop", timing: "synchronous" },
  labels: commitLabels,
  parameters: {
    participants: integer("participants", 3, 1, 10),
    transactions: integer("transactions, one each round", 5, 1, 50),
    noOneIn: integer("one vote in this many is a no; 0 for none", 12, 0, 100),
    f: integer("processes that may crash", 3, 0, 10),
    roundMs: integer(
      "time that a coordinator waits for replies; the default follows the delays",
      roundMsUsual,
      1,
      10_000,
    ),
    partitionAtMs: integer("time at which a partition cuts off the last participant, 0 for never", 0, 0, 1_000),
  },
  setup: (
    { participants: count, transactions, noOneIn, f, partitionAtMs: at, ...values },
    { timing },
    { bug }: Pick<ThreePhaseOptions, "bug">,
    settings,
  ) => {
    const roundMs = timeoutOf(values.roundMs, roundMsUsual, slowdownOf(settings));
    const participants = idsFrom(1, count);
    const process = threePhaseCommit({ coordinator: 0, participants, roundMs, bug });
    const allTurnsMs = 3 * roundMs * (count + 1);
    return {
      processes: [{ name: "coordinator", stack: process }, ...processesOf("participant", count, process)],
      // Transactions overlap, so that each phase has a transaction in it when a fault occurs.
      workload: (draw) =>
        transactionsOf(
          participants,
          transactions,
          noOneIn,
        )(draw).map(({ node, calls }) => ({
          node,
          calls: calls.map(({ request, args, afterMs = 0 }, number) => ({
            request,
            args,
            afterMs: number === 0 ? afterMs : roundMs,
          })),
        })),
      properties: nonBlockingCommitProperties(participants),
      f,
      plan:
        at === 0
          ? []
          : [{ kind: "partition", at, until: at + allTurnsMs, form: "full", left: idsFrom(0, count), right: [count] }],
      windowMs: at === 0 && timing === "synchronous" ? transactions * roundMs : at + allTurnsMs,
      patienceMs: 10 * allTurnsMs + transactions * roundMs,
      faults: { partitions: 3, pauses: 3 },
      dials: { gstMs: 20, boundFactorMax: 2 },
    };
  },
  tellingRun: survivorsDecide,
  moreTellingRuns: [splitDecision],
  counterexamples: [
    {
      change: "a partition after the votes: one side commits, the other aborts",
      parameters: { participants: 2, transactions: 1, f: 0, partitionAtMs: 15 },
      violates: "NBAC5",
    },
    { change: "a slow process is taken for dead", model: { timing: "eventually-synchronous" }, violates: "NBAC5" },
  ],
});
