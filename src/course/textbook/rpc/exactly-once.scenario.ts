import { type Bound, network, stack } from "../../../model/index.ts";
import { properties } from "../../../tools/checkers/index.ts";
import { type AnyScenario, integer, scenario } from "../../../tools/simulator/index.ts";
import { oneLikeEach } from "./at-least-once.scenario.ts";
import { atLeastOnceClient } from "./at-least-once-client.ts";
import type { Serving } from "./calls.ts";
import { everyClientCallsTwice, server, serverAndClients } from "./clients.setup.ts";
import { type ExactlyOnceRules, exactlyOnceServer } from "./exactly-once-server.ts";
import { renumberedRpcLabels } from "./labels.setup.ts";
import { acknowledgedSurvives, answeredWasExecuted, executedAtLeastOnce, executedAtMostOnce } from "./properties.ts";
import { ofRenumbered, renumbered } from "./renumbered-calls.setup.ts";
import { type Likes, likes } from "./services.setup.ts";
import { type Stub, stub } from "./stub.ts";

export const exactlyOnceScenario: AnyScenario = scenario({
  id: "rpc/exactly-once",
  title: "Exactly-once RPC: retries plus durable deduplication",
  about:
    "Retrying until the reply arrives executes a request at least once. A table of executed requests makes it at most once, if the table survives crashes as the effects do. So each effect and its table entry are written in one log record.",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" },
  labels: renumberedRpcLabels,
  parameters: {
    clients: integer("clients", 2, 1, 10),
    calls: integer("calls of each client in each of its two threads", 3, 1, 100),
    crashes: integer("crashes, of the server or of clients", 2, 0, 10),
  },
  setup: ({ clients, calls, crashes }, _model, rules: Partial<ExactlyOnceRules>) => {
    const before = 12_300;
    const counting: Bound<Serving> = stack(exactlyOnceServer(likes(before), { rules }), { links: network("rpc") });
    const calling: Bound<Stub<Likes>> = stack(stub<Likes>("like", "likeAs"), {
      calls: renumbered(stack(atLeastOnceClient({ server, retryMs: 40 }), { links: network("rpc") })),
    });
    return {
      processes: serverAndClients(clients, counting, calling),
      workload: everyClientCallsTwice(clients, calls, () => ["like"]),
      properties: properties(
        executedAtMostOnce("RPC2"),
        executedAtLeastOnce("RPC3"),
        acknowledgedSurvives("RPC6"),
        answeredWasExecuted("RPC7"),
        oneLikeEach(before),
      ).map(ofRenumbered),
      faults: { crashes },
      windowMs: 300,
      patienceMs: 5_000,
    };
  },
  counterexamples: [
    {
      name: "volatile-deduplication",
      change: "the table is volatile: the server crashes after executing a request and before replying",
      rules: { restoresAnswers: () => false },
      violates: "RPC2",
      eventsMax: 7,
    },
  ],
});
