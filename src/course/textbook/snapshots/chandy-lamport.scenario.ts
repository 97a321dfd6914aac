import { stack } from "../../../model/index.ts";
import { type AnyScenario, integer, numbered, scenario, toggle } from "../../../tools/simulator/index.ts";
import { orderedNetwork } from "../links/ordered-network.setup.ts";
import { type ChandyLamportRules, chandyLamport } from "./chandy-lamport.ts";
import { snapshotLabels } from "./labels.setup.ts";
import { moneyInTransit } from "./money-in-transit.story.ts";
import { snapshotProperties } from "./properties.ts";

const balance = 100;

export const chandyLamportScenario: AnyScenario = scenario({
  id: "snapshots/chandy-lamport",
  title: "Chandy–Lamport: count a bank's money while it moves",
  about:
    "Each branch starts with 100. A branch records its balance, sends a marker on every channel, and records what arrives before each marker of the others. The result is a consistent cut, although the bank may never have been in this state at one instant.",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  labels: snapshotLabels,
  parameters: {
    n: integer("branches", 3, 2, 10),
    transfers: integer("transfers of each branch", 3, 0, 20),
    initiators: integer("branches that start the snapshot", 2, 1, 10),
    fifo: toggle("links keep the order of messages", true),
    f: integer("branches that may crash", 0, 0, 9),
  },
  setup: ({ n, transfers, initiators, fifo, f }, _model, rules: Partial<ChandyLamportRules>) => {
    const branch = stack(chandyLamport(balance, rules), { links: orderedNetwork(fifo) });
    const nodes = Array.from({ length: n }, (_, node) => node);
    return {
      processes: nodes.map((node) => ({ ...numbered(node), stack: branch })),
      workload: (draw) => [
        ...nodes.map((node) => ({
          node,
          calls: Array.from({ length: transfers }, (_, count) => ({
            request: "transfer",
            args: [
              (node + 1 + draw.below("receiver", n - 1)) % n,
              10 * (count + 1) + node,
              `${"abcdefghij"[node]}${count + 1}`,
            ],
            afterMs: draw.pause("pause", 12),
          })),
        })),
        ...nodes
          .slice(0, initiators)
          .map((node) => ({ node, calls: [{ request: "snapshot", args: [], afterMs: draw.pause("start", 25) }] })),
      ],
      properties: snapshotProperties(n * balance),
      f,
      windowMs: 50,
    };
  },
  tellingRun: moneyInTransit,
  counterexamples: [
    {
      change: "links reorder messages: money is created or vanishes",
      parameters: { fifo: false, n: 2 },
      violates: "CL1",
      eventsMax: 8,
    },
    {
      change: "a transfer overtakes the marker: it is received before the cut, but sent after it",
      parameters: { fifo: false },
      violates: "CL2",
    },
    { change: "a branch crashes before it sends its markers", parameters: { f: 1 }, violates: "CL4" },
  ],
});
