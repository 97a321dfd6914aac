import { network, stack } from "../../../model/index.ts";
import { properties } from "../../../tools/checkers/index.ts";
import { type AnyScenario, integer, numbered, type Setup, scenario } from "../../../tools/simulator/index.ts";
import { completes } from "../completion.properties.ts";
import { slowdownOf } from "../slow-network.setup.ts";
import { listsOnlyAsked, missesOnlyCrashed } from "./properties.ts";
import { type RollCallOptions, rollCall } from "./roll-call.ts";

const delayMsMax = 10;
const parameters = { n: integer("processes", 3, 2, 9), f: integer("processes that may crash", 1, 0, 8) } as const;

const twoRollCalls = (n: number, f: number, options: RollCallOptions): Omit<Setup, "properties"> => ({
  processes: Array.from({ length: n }, (_, node) => ({
    ...numbered(node),
    stack: stack(rollCall(options), { links: network() }),
  })),
  workload: () => [{ node: 0, calls: [1, 2].map((round) => ({ request: "ask", args: [round], until: ["present"] })) }],
  f,
  windowMs: 40,
  dials: { delayMsMax },
});

export const assumptionsScenario: AnyScenario = scenario({
  id: "models/assumptions",
  title: "System models: one protocol, three assumptions",
  about:
    "p0 pings the others, waits for one round trip, and lists those that replied. This is correct if no message is lost, crashes are final, and delays are bounded. Weaken --network, --nodes or --timing, and the same code gives a wrong answer (safety) or none (liveness).",
  model: { network: "reliable", nodes: "crash-stop", timing: "synchronous" },
  parameters,
  setup: ({ n, f }, _model, { bug }: RollCallOptions, settings) => ({
    ...twoRollCalls(n, f, { delayMsMax: delayMsMax * slowdownOf(settings, delayMsMax), bug }),
    properties: properties(missesOnlyCrashed, listsOnlyAsked, completes("ask", "present")),
  }),
  counterexamples: [
    { change: "the network loses a ping", model: { network: "fair-loss" }, violates: "ROLL1" },
    { change: "the caller restarts and forgets its question", model: { nodes: "crash-recovery" }, violates: "TERM" },
    { change: "a pong is late", model: { timing: "asynchronous" }, violates: "ROLL1" },
    {
      name: "one-way-timeout",
      change: "the timeout covers one message delay instead of a round trip",
      rules: { bug: "one-way-timeout" },
      violates: "ROLL1",
      eventsMax: 12,
    },
  ],
});

export const partialFailureScenario: AnyScenario = scenario({
  id: "models/partial-failure",
  title: "Partial failure: go on without the slow and the crashed",
  about:
    "p0 pings the others, and can't tell a slow process from a crashed one. So it goes on as soon as a majority is present. Which majority that is differs from run to run, but the same --seed always gives the same run.",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  parameters,
  setup: ({ n, f }, _model, { bug }: RollCallOptions) => ({
    ...twoRollCalls(n, f, { bug }),
    properties: properties(listsOnlyAsked, completes("ask", "present")),
  }),
  counterexamples: [
    { change: "a majority crashes", parameters: { f: 2 }, violates: "TERM" },
    {
      name: "waits-for-every-pong",
      change: "the caller waits for every process, so one crash stops it too",
      rules: { bug: "waits-for-every-pong" },
      violates: "TERM",
      eventsMax: 12,
    },
    {
      name: "counts-old-pongs",
      change: "a late pong counts as the reply to the next ping",
      rules: { bug: "counts-old-pongs" },
      violates: "ROLL2",
      eventsMax: 12,
    },
  ],
});
