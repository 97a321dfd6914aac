import { network, stack } from "../../../model/index.ts";
import { type AnyScenario, scenario, toggle } from "../../../tools/simulator/index.ts";
import { orderedNetwork } from "../links/ordered-network.setup.ts";
import { type CentralMutexRules, centralMutex } from "./central-mutex.ts";
import { contention, contentionParameters, oneCrashBlocks, reliableAndAsynchronous } from "./contention.setup.ts";
import { type LamportMutexRules, lamportMutex } from "./lamport-mutex.ts";
import { type MaekawaRules, maekawa } from "./maekawa.ts";
import { causalFairness } from "./properties.ts";
import { type RicartAgrawalaRules, ricartAgrawala } from "./ricart-agrawala.ts";
import { circularWait, deferredReply, sharedQueue } from "./simultaneous-requests.story.ts";

export const centralMutexScenario: AnyScenario = scenario({
  id: "mutex/central",
  title: "A central lock: one coordinator keeps the queue",
  about:
    "A client asks the coordinator p0, waits for the grant, and reports when it has left: three messages per entry. If the coordinator or the holder crashes, all others wait forever.",
  model: reliableAndAsynchronous,
  parameters: contentionParameters(4, 1),
  setup: (parameters, _model, rules: Partial<CentralMutexRules>) =>
    contention(parameters, stack(centralMutex({ rules }), { links: network() })),
  counterexamples: [oneCrashBlocks],
});

export const lamportMutexScenario: AnyScenario = scenario({
  id: "mutex/lamport",
  title: "Lamport's mutual exclusion: a queue ordered by timestamps",
  about:
    "Every process keeps a copy of the queue. A process enters when its request is first and all others have sent a later message. On FIFO links this proves that no earlier request is on its way. An entry takes 3 (n − 1) messages.",
  model: reliableAndAsynchronous,
  parameters: { ...contentionParameters(), fifo: toggle("links keep the order of messages", true) },
  setup: (parameters, _model, rules: Partial<LamportMutexRules>) =>
    contention(
      parameters,
      stack(lamportMutex({ rules }), { links: orderedNetwork(parameters.fifo) }),
      causalFairness("ME3"),
    ),
  tellingRun: sharedQueue,
  counterexamples: [
    {
      change: "an acknowledgement overtakes an earlier request",
      parameters: { fifo: false, n: 2 },
      violates: "ME1",
      eventsMax: 8,
    },
    oneCrashBlocks,
  ],
});

export const ricartAgrawalaScenario: AnyScenario = scenario({
  id: "mutex/ricart-agrawala",
  title: "Ricart–Agrawala: enter when all others have replied",
  about:
    "A process that is inside, or has an earlier request, defers its reply until it has left. An entry takes 2 (n − 1) messages. Silence means no, so a single crash blocks all processes.",
  model: reliableAndAsynchronous,
  parameters: contentionParameters(),
  setup: (parameters, _model, rules: Partial<RicartAgrawalaRules>) =>
    contention(parameters, stack(ricartAgrawala({ rules }), { links: network() }), causalFairness("ME3")),
  tellingRun: deferredReply,
  counterexamples: [oneCrashBlocks],
});

export const maekawaScenario: AnyScenario = scenario({
  id: "mutex/maekawa",
  title: "Maekawa: votes from √n processes, and a cure for deadlock",
  about:
    "Any two voting sets intersect, and a voter has one vote. Processes that each hold some votes can wait for each other in a circle. So a voter that receives an earlier request asks for its vote back, and a process that cannot win returns it.",
  model: reliableAndAsynchronous,
  notClaimed: [{ id: "ME3", text: "Fairness: a later request may reach the common voter first." }],
  parameters: { ...contentionParameters(), inquire: toggle("voters ask for their votes back", true) },
  setup: (parameters, _model, rules: Partial<MaekawaRules>) =>
    contention(parameters, stack(maekawa({ inquires: parameters.inquire, rules }), { links: orderedNetwork() })),
  tellingRun: circularWait,
  counterexamples: [
    {
      change: "votes are never returned: three processes wait in a circle",
      parameters: { inquire: false },
      violates: "ME2",
      eventsMax: 12,
    },
    oneCrashBlocks,
  ],
});
