import { type Bound, network, stack } from "../../../model/index.ts";
import { type AnyProperty, properties, property } from "../../../tools/checkers/index.ts";
import { type AnyScenario, choice, integer, scenario } from "../../../tools/simulator/index.ts";
import { atLeastOnceClient } from "./at-least-once-client.ts";
import { atLeastOnceServer } from "./at-least-once-server.ts";
import type { Serving } from "./calls.ts";
import { everyClientCalls, server, serverAndClients } from "./clients.setup.ts";
import { rpcLabels } from "./labels.setup.ts";
import { executedAtLeastOnce } from "./properties.ts";
import { type Likes, likes } from "./services.setup.ts";
import { type Stub, stub } from "./stub.ts";

/** At most `before` likes plus one for each user that called. */
export const oneLikeEach = (before: number): AnyProperty =>
  property<{ readonly callers: Set<number> }>({
    id: "one-like-each",
    kind: "safety",
    text: "The number of likes grows by one at most for each call.",
    init: () => ({ callers: new Set() }),
    on(s, { kind, node, event, name, args: [call, count] }, report) {
      if (kind === "request") s.callers.add(node * 1_000 + (call as number));
      if (kind !== "indication" || (name !== "like" && name !== "likeAs")) return;
      report.premise();
      const most = before + s.callers.size;
      if ((count as number) > most)
        report.violated(
          `the post has ${String(count)} likes, ${(count as number) - before} more than before, but only ${s.callers.size} ${s.callers.size === 1 ? "call was" : "calls were"} made`,
          event,
        );
    },
  });

/** Users who never press the button, so that only a forged call can name them. */
const strangers = [100_000_001, 100_000_002];

export const atLeastOnceScenario: AnyScenario = scenario({
  id: "rpc/at-least-once",
  title: "At-least-once RPC: a retry can count a like twice",
  about:
    "12,300 people like a post, and one more presses the button. The acknowledgement is lost, so the client retries. A counter now says 12,302; a set of users says 12,301.",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" },
  labels: rpcLabels,
  parameters: {
    clients: integer("clients", 2, 1, 10),
    calls: integer("calls of each client", 2, 1, 100),
    crashes: integer("crashes, of the server or of clients", 2, 0, 10),
    likesBefore: integer("likes that the post has already", 12_300, 0, 1_000_000),
    service: choice("how likes are kept", ["set of users", "counter"]),
  },
  setup: ({ clients, calls, crashes, likesBefore, service }) => {
    const counting: Bound<Serving> = stack(atLeastOnceServer(likes(likesBefore)), { links: network("rpc") });
    const calling: Bound<Stub<Likes>> = stack(stub<Likes>("like", "likeAs"), {
      calls: stack(atLeastOnceClient({ server }), { links: network("rpc") }),
    });
    return {
      processes: serverAndClients(clients, counting, calling),
      workload: everyClientCalls(clients, calls, (client, call) =>
        service === "counter" ? ["like"] : ["likeAs", 1_000_000 * client + call],
      ),
      properties: properties(executedAtLeastOnce("RPC3"), oneLikeEach(likesBefore)),
      // Forged calls name other users. A copy of a real call would do no harm, because the set counts its user only
      // once.
      vocabulary: strangers.map((user) => ({
        channel: "rpc",
        body: { kind: "call", call: 1, incarnation: 0, doneBelow: 1, invocation: { method: "likeAs", args: [user] } },
      })),
      faults: { crashes },
      windowMs: 300,
      patienceMs: 5_000,
    };
  },
  counterexamples: [
    {
      change: "likes are counted: a request that arrives twice counts twice",
      parameters: { service: "counter" },
      violates: "one-like-each",
      eventsMax: 6,
    },
  ],
});
