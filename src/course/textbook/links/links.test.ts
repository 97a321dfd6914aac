import { describe, expect, it } from "vitest";
import { network, Odometer, stack } from "../../../model/index.ts";
import { properties } from "../../../tools/checkers/index.ts";
import { type AnyScenario, prepare, runCampaign, runOnce, runWith, scenario } from "../../../tools/simulator/index.ts";
import { authenticatedLinkScenario } from "./authenticated-link.scenario.ts";
import { durableFifoLinkScenario, fifoLinkScenario } from "./fifo-link.scenario.ts";
import { fifoLink } from "./fifo-link.ts";
import { bridgeScenario } from "./network/bridge.scenario.ts";
import { perfectLinkScenario } from "./perfect-link.scenario.ts";

const words = ["hello", "how", "are", "you", "?"];

/** One process sends five words to another. The scenario has no checks, because the tests read the traces. */
const fiveWords: AnyScenario = scenario({
  id: "test/five-words",
  title: "five words",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  parameters: {},
  setup: () => ({
    processes: [0, 1].map((node) => ({ name: `p${node + 1}`, stack: stack(fifoLink(), { perfect: network() }) })),
    workload: () => [{ node: 0, calls: words.map((word) => ({ request: "send", args: [1, word] })) }],
    properties: properties(),
  }),
});

describe("FIFO link", () => {
  it("a FIFO link delivers five words in the order of sending, whatever the order of arrival", () => {
    const prepared = prepare(fiveWords);
    const arrivals = new Set<string>();
    const deliveries = new Set<string>();
    const odometer = new Odometer();
    do {
      const { trace } = runWith(prepared, { kind: "path", path: [], crashesMax: 0, lossesMax: 0 }, odometer, {
        trace: true,
      });
      const events = trace?.events ?? [];
      const arrived = events.filter(({ kind }) => kind === "deliver");
      const delivered = events.filter(({ kind }) => kind === "answer");
      arrivals.add(arrived.map(({ data }) => (data as { readonly message: string }).message).join(" "));
      deliveries.add(delivered.map(({ data }) => (data as readonly unknown[])[1]).join(" "));
    } while (odometer.next());
    expect(arrivals.size).toBe(120);
    expect([...deliveries]).toEqual(["hello how are you ?"]);
  });

  it("a FIFO link keeps a separate sequence per receiver, in every interleaving of two streams", () => {
    const prepared = prepare(fifoLinkScenario, { n: 3, messages: 4, f: 0 });
    const { verdicts, complete } = runCampaign(prepared, { exhaustive: true, crashesMax: 0 });
    expect(complete).toBe(true);
    expect(verdicts.map(({ property, verdict }) => `${property} ${verdict}`)).toEqual([
      "PL1 holds",
      "PL2 holds",
      "PL3 holds",
      "FPL4 holds",
    ]);
  });

  it("exercise 5: a FIFO link violates PL1 within 6 events under crash-recovery, unless its counters are durable", () => {
    const volatile = prepare(fifoLinkScenario, { n: 2, messages: 2 }, { nodes: "crash-recovery" });
    const broken = runCampaign(volatile, { runs: 2_000, first: "PL1", cover: "outside" });
    const verdict = broken.verdicts.find(({ property }) => property === "PL1");
    expect(verdict?.verdict).toBe("violated");
    expect(verdict?.strength.events).toBeLessThanOrEqual(6);
    const kinds = broken.counterexamples.get("PL1")?.result.trace?.events.map(({ kind }) => kind) ?? [];
    expect(kinds).toContain("recover");

    const durable = runCampaign(prepare(durableFifoLinkScenario, { n: 2 }), { runs: 1_000, cover: "outside" });
    expect(durable.struck.get("recovery")).toBeGreaterThan(0);
    expect(durable.verdicts.filter(({ verdict: outcome }) => outcome !== "holds")).toEqual([]);
  });
});

describe("links made stronger", () => {
  it("retransmission and deduplication turn fair-loss links into reliable ones", () => {
    const { verdicts, struck } = runCampaign(prepare(perfectLinkScenario), { runs: 500, cover: "outside" });
    expect(struck.get("loss")).toBeGreaterThan(0);
    expect(struck.get("duplicate")).toBeGreaterThan(0);
    expect(verdicts.map(({ property, verdict }) => `${property} ${verdict}`)).toEqual([
      "PL1 holds",
      "PL2 holds",
      "PL3 holds",
    ]);
  });

  it("authentication prevents forgery on arbitrary links, but not loss", () => {
    const prepared = prepare(authenticatedLinkScenario, { retries: false });
    const { verdicts, struck } = runCampaign(prepared, { runs: 500, cover: "outside" });
    expect(struck.get("forgery")).toBeGreaterThan(0);
    expect(verdicts.map(({ property, verdict }) => `${property} ${verdict}`)).toEqual([
      "AL1 violated",
      "AL2 holds",
      "AL3 holds",
    ]);
  });
});

describe("bridge", () => {
  it("in the bridge scenario, p0 and p2 cannot communicate directly, so p1 relays their messages", () => {
    const prepared = prepare(bridgeScenario);
    const { trace, violations } = runOnce(prepared, { kind: "seed", seed: 1, edits: [] }, { trace: true });
    const delivered = (trace?.events ?? []).filter(({ kind }) => kind === "deliver");
    expect(delivered.some(({ node, peer }) => (node === 0 && peer === 2) || (node === 2 && peer === 0))).toBe(false);
    expect(delivered.some(({ node, peer }) => node === 1 && peer === 0)).toBe(true);
    expect(violations).toEqual([]);
  });
});
