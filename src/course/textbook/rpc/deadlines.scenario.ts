import { type Bound, network, stack } from "../../../model/index.ts";
import { properties } from "../../../tools/checkers/index.ts";
import { type AnyScenario, choice, integer, scenario } from "../../../tools/simulator/index.ts";
import { atMostOnceClient } from "./at-most-once-client.ts";
import { atMostOnceServer } from "./at-most-once-server.ts";
import type { Serving } from "./calls.ts";
import { everyClientCalls, server, serverAndClients } from "./clients.setup.ts";
import { remainingTime, timeOfDay } from "./deadline.ts";
import { rpcLabels } from "./labels.setup.ts";
import { everyCallEnds, notExecutedLate } from "./properties.ts";
import { type Likes, likes } from "./services.setup.ts";
import { type Stub, stub } from "./stub.ts";

/**
 * The default bounds of this scenario, in milliseconds: on the delay of a message, and on the disk sync that precedes
 * the server's indication of an effect.
 */
const delayMsMax = 10;
const syncMsMax = 2;

export const deadlinesScenario: AnyScenario = scenario({
  id: "rpc/deadlines",
  title: "RPC deadlines: send the remaining time, not the time of day",
  about:
    "A busy server should not work on calls whose client has given up. Any clock can count down a duration, but a time of day differs from machine to machine.",
  model: { network: "fair-loss", nodes: "crash-stop", timing: "synchronous" },
  labels: rpcLabels,
  parameters: {
    clients: integer("clients", 3, 1, 10),
    calls: integer("calls of each client", 3, 1, 100),
    deadlineMs: integer("milliseconds that a caller waits", 60, 1, 60_000),
    workMs: integer("milliseconds that a call takes to execute", 25, 1, 60_000),
    deadlines: choice("how a deadline crosses the network", ["remaining time", "time of day"]),
    offsetMs: integer("largest difference of a wall clock from true time", 1_000, 0, 1_000_000),
  },
  setup: ({ clients, calls, deadlineMs, workMs, deadlines: form, offsetMs }, _model, _rules, settings) => {
    const bounds = { delayMsMax, syncMsMax, ...settings };
    const deadlines = form === "time of day" ? timeOfDay : remainingTime;
    const counting: Bound<Serving> = stack(atMostOnceServer(likes(12_300), { workMs, deadlines }), {
      links: network("rpc"),
    });
    const calling: Bound<Stub<Likes>> = stack(stub<Likes>("like", "likeAs"), {
      calls: stack(atMostOnceClient({ server, deadlineMs, retryMs: 30, deadlines }), { links: network("rpc") }),
    });
    return {
      processes: serverAndClients(clients, counting, calling),
      workload: everyClientCalls(clients, calls, () => ["like"]),
      properties: properties(
        notExecutedLate("RPC5", deadlineMs, bounds.delayMsMax + bounds.syncMsMax),
        everyCallEnds("RPC4"),
      ),
      dials: { delayMsMax, syncMsMax, clockOffsetMsMax: offsetMs },
      windowMs: 300,
      patienceMs: 3_000,
    };
  },
  counterexamples: [
    {
      change: "the deadline is a time of day, and the server's clock is behind",
      parameters: { deadlines: "time of day" },
      violates: "RPC5",
      eventsMax: 12,
    },
  ],
});
