import { type Bound, network, stack } from "../../../model/index.ts";
import { properties } from "../../../tools/checkers/index.ts";
import { type AnyScenario, integer, scenario } from "../../../tools/simulator/index.ts";
import { atLeastOnceClient, type RetryRules } from "./at-least-once-client.ts";
import { atLeastOnceServer } from "./at-least-once-server.ts";
import type { Serving } from "./calls.ts";
import { everyClientCalls, server, serverAndClients } from "./clients.setup.ts";
import { rpcLabels } from "./labels.setup.ts";
import { everyCallEnds, executedAtLeastOnce, executedAtMostOnce } from "./properties.ts";
import { type Likes, likes } from "./services.setup.ts";
import { type Stub, stub } from "./stub.ts";

export const idempotentRetryScenario: AnyScenario = scenario({
  id: "rpc/idempotent-retry",
  title: "Idempotence: which calls a client may safely retry",
  about:
    "The server remembers nothing, so the client retries only idempotent calls. Every other call fails at the first timeout: it may have been executed, but never twice. The network must not duplicate messages.",
  model: { network: "reliable", nodes: "crash-recovery", timing: "asynchronous" },
  labels: rpcLabels,
  parameters: {
    clients: integer("clients", 2, 1, 10),
    calls: integer("calls of each client", 3, 1, 100),
    crashes: integer("crashes, of the server or of clients", 2, 0, 10),
  },
  setup: ({ clients, calls, crashes }, _model, rules: Partial<RetryRules>) => {
    const retry: RetryRules = { mayRetry: (method) => method === "likeAs", ...rules };
    const counting: Bound<Serving> = stack(atLeastOnceServer(likes(12_300)), { links: network("rpc") });
    const calling: Bound<Stub<Likes>> = stack(stub<Likes>("like", "likeAs"), {
      calls: stack(atLeastOnceClient({ server, rules: retry }), { links: network("rpc") }),
    });
    return {
      processes: serverAndClients(clients, counting, calling),
      workload: everyClientCalls(clients, calls, (client, call, draw) =>
        draw.chance("idempotent", 0.5) ? ["likeAs", 1_000_000 * client + call] : ["like"],
      ),
      properties: properties(
        executedAtMostOnce("RPC2", ["like"]),
        executedAtLeastOnce("RPC3", ["likeAs"]),
        everyCallEnds("RPC4"),
      ),
      faults: { crashes },
      windowMs: 300,
      patienceMs: 5_000,
    };
  },
  counterexamples: [
    { change: "the network duplicates messages", model: { network: "fair-loss" }, violates: "RPC2", eventsMax: 12 },
  ],
});
