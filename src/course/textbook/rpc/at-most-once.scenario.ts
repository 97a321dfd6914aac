import { type Bound, type Links, network, stack } from "../../../model/index.ts";
import { properties } from "../../../tools/checkers/index.ts";
import { type AnyScenario, choice, integer, scenario } from "../../../tools/simulator/index.ts";
import type { AtMostOnceMessage } from "./at-most-once.ts";
import { atMostOnceClient } from "./at-most-once-client.ts";
import { type AtMostOnceServerRules, atMostOnceServer } from "./at-most-once-server.ts";
import type { Serving } from "./calls.ts";
import { everyClientCallsTwice, server, serverAndClients } from "./clients.setup.ts";
import { renumberedRpcLabels } from "./labels.setup.ts";
import { marshalling } from "./marshalling.ts";
import { answeredWasExecuted, everyCallEnds, executedAtMostOnce } from "./properties.ts";
import { ofRenumbered, renumbered } from "./renumbered-calls.setup.ts";
import { type Likes, likes } from "./services.setup.ts";
import { type Stub, stub } from "./stub.ts";

export const atMostOnceScenario: AnyScenario = scenario({
  id: "rpc/at-most-once",
  title: "At-most-once RPC: the server remembers what it has executed",
  about:
    "The client retries until its deadline, and the server remembers the requests that it executed. This memory is volatile. After a restart the server refuses old requests, and the client learns that its call may or may not have run.",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" },
  labels: renumberedRpcLabels,
  parameters: {
    clients: integer("clients", 2, 1, 10),
    calls: integer("calls of each client in each of its two threads", 3, 1, 100),
    crashes: integer("crashes, of the server or of clients", 2, 0, 10),
    deadlineMs: integer("milliseconds that a caller waits", 150, 1, 60_000),
    wire: choice("what travels: values, as the simulator allows, or bytes, as a network needs", ["values", "bytes"]),
  },
  setup: ({ clients, calls, crashes, deadlineMs, wire }, _model, rules: Partial<AtMostOnceServerRules>) => {
    const links: Bound<Links<AtMostOnceMessage>> =
      wire === "bytes"
        ? stack(marshalling({ protocol: "likes", version: 1 }), { bytes: network("rpc") })
        : network("rpc");
    const counting: Bound<Serving> = stack(atMostOnceServer(likes(12_300), { rules }), { links });
    const calling: Bound<Stub<Likes>> = stack(stub<Likes>("like", "likeAs"), {
      calls: renumbered(stack(atMostOnceClient({ server, deadlineMs, retryMs: 30 }), { links })),
    });
    return {
      processes: serverAndClients(clients, counting, calling),
      workload: everyClientCallsTwice(clients, calls, () => ["like"]),
      properties: properties(executedAtMostOnce("RPC2"), everyCallEnds("RPC4"), answeredWasExecuted("RPC7")).map(
        ofRenumbered,
      ),
      faults: { crashes },
      windowMs: 300,
      patienceMs: 3_000,
    };
  },
  counterexamples: [
    {
      name: "restart-unnoticed",
      change: "after a restart the server accepts an old request, having forgotten that it executed it",
      rules: { isMeant: () => true },
      violates: "RPC2",
      eventsMax: 12,
    },
  ],
});
