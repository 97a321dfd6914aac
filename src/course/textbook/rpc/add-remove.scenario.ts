import { type Bound, network, stack } from "../../../model/index.ts";
import { type AnyProperty, properties, property } from "../../../tools/checkers/index.ts";
import { type AnyScenario, choice, integer, scenario } from "../../../tools/simulator/index.ts";
import { atLeastOnceClient } from "./at-least-once-client.ts";
import { atLeastOnceServer } from "./at-least-once-server.ts";
import type { Serving } from "./calls.ts";
import { server, serverAndClients } from "./clients.setup.ts";
import { rpcLabels } from "./labels.setup.ts";
import { executedAtLeastOnce } from "./properties.ts";
import { plainSet, type SharedSet, timestampedSet } from "./services.setup.ts";
import { type Stub, stub } from "./stub.ts";

/** An element removed by one client stays removed, unless another call adds it. */
const removedStaysRemoved: AnyProperty = property<{ removed: number | null }>({
  id: "removed-stays-removed",
  kind: "safety",
  text: "If a client removes an element that was there, and no other call adds it, the client does not see it again.",
  init: () => ({ removed: null }),
  on(s, { kind, event, name, args: [, answer] }, report) {
    if (kind !== "indication") return;
    if (name === "remove" && answer === true) s.removed = event;
    if (name !== "has" || s.removed === null) return;
    report.premise();
    if (answer === true) report.violated("x was there, was removed, and is there again", s.removed, event);
  },
});

export const addRemoveScenario: AnyScenario = scenario({
  id: "rpc/add-remove",
  title: "Idempotence is not enough: a late retry undoes a removal",
  about:
    "Client 1 adds x, and the acknowledgement is lost. Client 2 removes x. Client 1 retries, and x is back, although adding is idempotent. Timestamps and tombstones let the server recognize the old request.",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" },
  labels: rpcLabels,
  parameters: {
    crashes: integer("crashes, of the server or of clients", 1, 0, 10),
    set: choice("how the set is kept", ["timestamps and tombstones", "elements only"]),
  },
  setup: ({ crashes, set }) => {
    const keeping: Bound<Serving> = stack(
      set === "elements only" ? atLeastOnceServer(plainSet) : atLeastOnceServer(timestampedSet),
      { links: network("rpc") },
    );
    const calling: Bound<Stub<SharedSet>> = stack(stub<SharedSet>("add", "remove", "has"), {
      calls: stack(atLeastOnceClient({ server }), { links: network("rpc") }),
    });
    return {
      processes: serverAndClients(2, keeping, calling),
      workload: (draw) => [
        { node: 1, calls: [{ request: "add", args: [1, "x", 1] }] },
        {
          node: 2,
          resumes: true,
          calls: [
            { request: "has", args: [1, "x"], until: ["has"] },
            { request: "remove", args: [2, "x", 2], until: ["remove"], afterMs: draw.pause("pause", 40) },
            { request: "has", args: [3, "x"], until: ["has"], afterMs: draw.pause("pause", 80) },
            { request: "has", args: [4, "x"], until: ["has"], afterMs: draw.pause("pause", 80) },
          ],
        },
      ],
      properties: properties(removedStaysRemoved, executedAtLeastOnce("RPC3")),
      faults: { crashes },
      windowMs: 300,
      patienceMs: 5_000,
    };
  },
  counterexamples: [
    {
      change: "the set keeps only its elements, so a retry looks like a new request",
      parameters: { set: "elements only" },
      violates: "removed-stays-removed",
      eventsMax: 12,
    },
  ],
});
