import { expect, it } from "vitest";
import type { Broadcast } from "../../src/course/textbook/broadcast/index.ts";
import { bestEffortBroadcastProperties } from "../../src/course/textbook/broadcast/properties.ts";
import { type Links, type Module, type NodeId, network, stack } from "../../src/model/index.ts";
import { numbered, prepare, runOnce, scenario } from "../../src/tools/simulator/index.ts";

// Maelstrom's broadcast exercise: 25 processes, 100 ms per hop. The topology trades latency for messages.

type Topology = (a: NodeId, b: NodeId) => boolean;

const flooding = (
  areNeighbours: Topology,
): Module<{ provides: Broadcast<string>; uses: { links: Links<string> }; state: { seen: boolean } }> => ({
  name: "flooding of one message",
  source: "Maelstrom",
  init: () => ({ seen: false }),
  upon: {
    request: { broadcast: (_s, io, message) => io.links.send(io.self, message) },
    links: {
      deliver(s, io, from, message) {
        if (s.seen) return;
        s.seen = true;
        for (const node of io.nodes) if (node !== from && areNeighbours(io.self, node)) io.links.send(node, message);
        io.up.deliver(0, message);
      },
    },
  },
});

it.each<[string, number, number, Topology]>([
  ["line", 2_400, 24, (a, b) => Math.abs(a - b) === 1],
  ["grid", 800, 56, (a, b) => Math.abs((a % 5) - (b % 5)) + Math.abs(Math.floor(a / 5) - Math.floor(b / 5)) === 1],
  ["complete graph", 100, 576, (a, b) => a !== b],
  ["star", 200, 24, (a, b) => (a === 12) !== (b === 12)],
])("a broadcast over a %s takes %i ms and %i messages", (_name, latencyMs, messages, topology) => {
  const bound = stack(flooding(topology), { links: network() });
  const flooded = scenario({
    id: "test/flooding",
    title: "Flooding",
    model: { network: "reliable", nodes: "crash-stop", timing: "synchronous" },
    parameters: {},
    setup: () => ({
      processes: Array.from({ length: 25 }, (_, node) => ({ ...numbered(node), stack: bound })),
      workload: () => [{ node: 0, calls: [{ request: "broadcast", args: ["news"] }] }],
      properties: bestEffortBroadcastProperties(),
      dials: { delayMsMin: 100, delayMsMax: 100 },
      f: 0,
    }),
  });
  const { events } = runOnce(prepare(flooded), { kind: "seed", seed: 1, edits: [] }, { trace: true }).trace!;
  expect(events.findLast(({ kind }) => kind === "answer")!.at).toBe(latencyMs);
  expect(events.filter(({ kind, node, peer }) => kind === "send" && node !== peer)).toHaveLength(messages);
});
