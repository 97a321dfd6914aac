import { setImmediate as nextIteration } from "node:timers/promises";
import { expect, it } from "vitest";
import { envelopeOf } from "./envelope.ts";
import { faultPlan } from "./fault-plan.ts";
import { Journal } from "./journal.ts";
import { Network } from "./network.ts";
import { PacedInput } from "./paced-input.ts";
import type { Scheduler } from "./scheduler.ts";
import type { NetworkSettings } from "./settings.ts";
import { topologyOf } from "./topologies.ts";

const names = (count: number): readonly string[] => Array.from({ length: count }, (_, at) => `n${at}`);

/** A network whose delays are recorded, and not waited for. */
const setUp = (settings: Partial<NetworkSettings>) => {
  const delays: number[] = [];
  const after = (delayMs: number, task: () => void): void => {
    delays.push(delayMs);
    task();
  };
  const network = new Network(
    { seed: 1, latencyMs: 0, latencyDistribution: "constant", loss: 0, duplication: 0, ...settings },
    { after } as Scheduler,
    new Journal(() => 0),
    { onOverflow: () => undefined },
  );
  let received = 0;
  for (const [name, role] of Object.entries({ n0: "node", n1: "node", c0: "client", kv: "service" } as const))
    network.attach(name, { role, receive: () => received++ });
  const arrivals = (src: string, dest: string, count = 1): number => {
    received = 0;
    for (let sent = 0; sent < count; sent++) network.send(src, envelopeOf(src, dest, {}));
    return received;
  };
  return { network, delays, arrivals };
};

it.each([
  ["constant", 100, 100],
  ["uniform", 190, 200],
  ["exponential", 400, 3_000],
] as const)("%s latency has the given mean, and spares clients", (latencyDistribution, low, high) => {
  const { delays, arrivals } = setUp({ latencyMs: 100, latencyDistribution });
  arrivals("n0", "c0");
  arrivals("n0", "kv", 4_000);
  expect(delays).toHaveLength(4_000);
  expect(delays.reduce((sum, one) => sum + one) / 4_000).toBeCloseTo(100, -1);
  expect(Math.max(...delays)).toSatisfy((max: number) => max >= low && max <= high);
});

it("partitions, loss and duplication hit only messages between nodes, until the network heals", () => {
  for (const [settings, cuts, expected] of [
    [{}, [[["n0"], ["n1"]]], 0],
    [{ loss: 1 }, [], 0],
    [{ duplication: 1 }, [], 2],
  ] as const) {
    const { network, arrivals } = setUp(settings);
    network.partition(cuts);
    expect([arrivals("n0", "n1"), arrivals("n1", "n0")]).toEqual([expected, expected]);
    expect([arrivals("n0", "kv"), arrivals("c0", "n0"), arrivals("n0", "n0")]).toEqual([1, 1, 1]);
    network.heal();
    expect(arrivals("n0", "n1")).toBe(1);
  }
});

it("lays out the topologies", () => {
  expect(Object.values(topologyOf("grid", names(5))).map(String)).toEqual([
    "n1,n3",
    "n0,n2,n4",
    "n1",
    "n0,n4",
    "n1,n3",
  ]);
  expect(topologyOf("tree", names(7))["n1"]).toEqual(["n0", "n3", "n4"]);
  expect(topologyOf("tree4", names(7))["n1"]).toEqual(["n0", "n5", "n6"]);
  expect(topologyOf("line", names(4))["n2"]).toEqual(["n1", "n3"]);
  expect(topologyOf("total", names(3))["n1"]).toEqual(["n0", "n2"]);
});

it("a seed repeats the faults, and in a ring each node reaches a majority of its own", () => {
  const planOf = (seed: number) =>
    faultPlan({ seed, nodes: names(5), faults: ["partition"], faultIntervalMs: 100, timeLimitMs: 10_000 });
  expect(planOf(1)).toEqual(planOf(1));
  expect(planOf(1)).not.toEqual(planOf(2));
  const cuts = planOf(1).flatMap((fault) =>
    fault.kind === "partition" && fault.cuts.length > 1 ? [fault.cuts] : [],
  )[0]!;
  const links = cuts.flatMap(([left, right]) => right.map((node) => [left[0], node]));
  expect(names(5).map((node) => links.filter((link) => link.includes(node)).length)).toEqual([2, 2, 2, 2, 2]);
});

it("writes a few lines apart in time, and many at once", async () => {
  const writes: string[] = [];
  let now = 0;
  const input = new PacedInput(
    (text) => writes.push(text),
    () => now,
  );
  for (const line of "abc") input.push(line);
  for (let turn = 0; turn < 3; turn++) await nextIteration();
  expect(writes).toEqual(["a"]);
  now = 1;
  for (let turn = 0; turn < 3; turn++) await nextIteration();
  for (const line of "defghijkl") input.push(line);
  for (let turn = 0; turn < 3; turn++) await nextIteration();
  expect(writes).toEqual(["a", "b", "cdefghijkl"]);
});
