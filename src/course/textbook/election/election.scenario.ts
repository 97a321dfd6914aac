import { type Bound, type NodeId, network, stack } from "../../../model/index.ts";
import { type AnyScenario, choice, integer, type Setup, scenario } from "../../../tools/simulator/index.ts";
import { watching } from "../detectors/watching.setup.ts";
import { slowdownOf, timeoutOf } from "../slow-network.setup.ts";
import { type BullyRules, bully } from "./bully.ts";
import { type ChangRobertsRules, changRoberts } from "./chang-roberts.ts";
import { electionProperties } from "./election.properties.ts";
import { coordinatorCrashes, twoInitiators } from "./election.story.ts";
import type { Election } from "./election.ts";
import { electionLabels } from "./labels.setup.ts";

const timeoutMsUsual = 35;
const initiatorsParameter = choice("which processes start an election", ["some", "lowest", "all"]);

const electing = (n: number, initiators: string, bound: Bound<Election>): Setup => ({
  ...watching(n, bound),
  workload: (draw) =>
    Array.from({ length: initiators === "lowest" ? 1 : n }, (_, node) => ({
      node,
      calls: [{ request: "elect", args: [], afterMs: initiators === "some" ? draw.pause("pause", 40) : 0 }],
    })).filter(() => initiators !== "some" || draw.chance("initiates", 0.6)),
  properties: electionProperties(),
  windowMs: 100,
});

const ringOf = (n: number, order: string): readonly NodeId[] => {
  const ids = Array.from({ length: n }, (_, node) => node);
  if (order === "mixed") return ids.toSorted((a, b) => (a % 2) - (b % 2));
  return order === "ascending" ? ids : ids.toReversed();
};

export const bullyScenario: AnyScenario = scenario({
  id: "election/bully",
  title: "Bully election: the highest live id wins",
  about:
    "A process that suspects the coordinator asks all higher processes. If none replies in time, it announces itself. The algorithm takes silence for a crash, so one late or lost message can produce two coordinators.",
  model: { network: "reliable", nodes: "crash-stop", timing: "synchronous" },
  labels: electionLabels,
  parameters: {
    n: integer("processes", 4, 2, 16),
    f: integer("processes that may crash", 2, 0, 15),
    initiators: initiatorsParameter,
    timeoutMs: integer(
      "timeout; it must exceed three message delays, and the default follows them",
      timeoutMsUsual,
      1,
      10_000,
    ),
  },
  setup: ({ n, f, initiators, timeoutMs }, _model, rules: Partial<BullyRules>, settings) => ({
    ...electing(
      n,
      initiators,
      stack(bully({ timeoutMs: timeoutOf(timeoutMs, timeoutMsUsual, slowdownOf(settings)), rules }), {
        links: network(),
      }),
    ),
    f,
    patienceMs: 100 + 6 * (f + 1) * timeoutMs,
  }),
  tellingRun: coordinatorCrashes,
  counterexamples: [
    {
      change: "a reply is late: two coordinators",
      model: { timing: "eventually-synchronous" },
      violates: "EL1",
      eventsMax: 8,
    },
    { change: "a message is lost: two coordinators", model: { network: "fair-loss" }, violates: "EL1", eventsMax: 8 },
    {
      change: "the old coordinator restarts, and a lower process wins before it notices",
      model: { nodes: "crash-recovery" },
      violates: "EL2",
    },
  ],
});

export const changRobertsScenario: AnyScenario = scenario({
  id: "election/chang-roberts",
  title: "Chang–Roberts: an election on a ring",
  about:
    "Ids travel round a ring, and each process discards those below its own. Only the highest id returns to its sender, however many processes start. The algorithm needs no timeout, but a crash breaks the ring.",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  labels: electionLabels,
  parameters: {
    n: integer("processes", 4, 2, 32),
    f: integer("processes that may crash", 0, 0, 31),
    initiators: initiatorsParameter,
    ring: choice("order of the ids along the ring", ["mixed", "ascending", "descending"]),
  },
  setup: ({ n, f, initiators, ring }, _model, rules: Partial<ChangRobertsRules>) => ({
    ...electing(n, initiators, stack(changRoberts({ ring: ringOf(n, ring), rules }), { links: network() })),
    f,
  }),
  tellingRun: twoInitiators,
  counterexamples: [
    { change: "a crash breaks the ring", parameters: { f: 1 }, violates: "EL3" },
    { change: "the highest id is lost on its way", model: { network: "fair-loss" }, violates: "EL3" },
  ],
});
