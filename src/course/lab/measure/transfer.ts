import { encode, type TraceEvent } from "../../../model/index.ts";
import { choice, integer, type Prepared, prepare, runOnce } from "../../../tools/simulator/index.ts";
import { propagationMs, regions } from "../../textbook/links/network/regions.ts";
import { packetsScenario } from "../../textbook/links/packets.scenario.ts";
import { type Measurement, measurement } from "./measurement.ts";

/** The delay within a region. Every message has this delay in addition to the time that it needs for its distance. */
const localMs = 0.25;
const noJitter = { delayMsMin: localMs, delayMsMax: localMs };
const payload = 1_400;

const eventsOf = (prepared: Prepared, seed = 1): readonly TraceEvent[] =>
  runOnce(prepared, { kind: "seed", seed, edits: [] }, { trace: true, cover: "outside" }).trace!.events;

const arrivalsAt = (receiver: number, set: object): readonly TraceEvent[] =>
  eventsOf(prepare(packetsScenario, { ...noJitter, ...set })).filter(
    ({ kind, node }) => kind === "deliver" && node === receiver,
  );

/** `quorate measure throughput`. */
export const throughputCurve: Measurement = measurement({
  name: "throughput",
  title: "Throughput between two regions, by size of the window",
  parameters: {
    from: choice("region of the sender", regions),
    to: choice("region of the receiver", regions, "Virginia"),
    bandwidth: integer("bandwidth in kB/s", 1_250, 10, 125_000),
  },
  measure: ({ from, to, bandwidth }) => [
    {
      title: `Throughput from ${from} to ${to} in kB/s, on a link of ${bandwidth} kB/s`,
      columns: [{ name: "window" }, { name: "formula" }, { name: "measured", hasBars: true }],
      rows: [1, 2, 4, 8, 16, 32, 64, 128].map((windowSize) => {
        const [first, ...rest] = arrivalsAt(1, { from, to, bandwidth, payload, windowSize, packets: windowSize + 1 });
        const packetBytes = encode(first!.data).length;
        const roundTripMs = 2 * (propagationMs(from, to) + localMs) + packetBytes / bandwidth;
        const bytes = rest.reduce((sum, { data }) => sum + encode(data).length, 0);
        const formula = Math.min(bandwidth, (windowSize * packetBytes) / roundTripMs);
        return [windowSize, Math.round(formula), Math.round(bytes / (rest.at(-1)!.at - first!.at))];
      }),
      note: `Simulated with links/packets over one window, in packets of ${payload} bytes plus header. The formula is the minimum of bandwidth and window / round trip. The link is full once the window reaches the bandwidth-delay product.`,
    },
  ],
});

/** `quorate measure packets`. */
export const packetLoss: Measurement = measurement({
  name: "packets",
  title: "The risk of losing a message, by its number of packets",
  parameters: {
    loss: { type: "number", text: "probability that a packet is lost", default: 0.05, min: 0, max: 1 },
    runs: integer("runs for each size", 1_000, 1, 10_000),
  },
  measure: ({ loss, runs }) => [
    {
      title: "Messages lost",
      columns: [
        { name: "packets" },
        { name: "formula", format: "share" },
        { name: "measured", format: "share", hasBars: true },
      ],
      rows: [1, 2, 4, 8, 16].map((packets) => {
        const set = { packets, windowSize: packets, loss, duplication: 0 };
        const prepared = prepare(packetsScenario, set, { network: "fair-loss" });
        let lost = 0;
        for (let seed = 1; seed <= runs; seed++)
          if (!eventsOf(prepared, seed).some(({ kind }) => kind === "answer")) lost++;
        return [packets, 1 - (1 - loss) ** packets, lost / runs];
      }),
      note: `Simulated with links/packets, ${runs} runs for each size. Each packet is lost with probability p = ${loss} and not retransmitted. The formula is 1 - (1 - p)^packets.`,
    },
  ],
});

/** `quorate measure regions`. */
export const roundTrips: Measurement = measurement({
  name: "regions",
  title: "Round trips between five regions, and to the nearest majority",
  parameters: {},
  measure: () => [
    {
      title: "Round trips in milliseconds",
      columns: ["from", ...regions, "majority"].map((name) => ({ name })),
      rows: regions.map((from) => {
        // The second packet keeps the run going until the first is acknowledged.
        const timesMs = regions.map((to) => arrivalsAt(0, { from, to, packets: 2, windowSize: 1 })[0]!.at);
        return [from, ...timesMs, timesMs.toSorted((a, b) => a - b)[Math.floor(regions.length / 2)]!];
      }),
      note: `Simulated with links/packets: light in a straight fibre, plus ${localMs} ms each way. Real routes are longer. With a replica in each region, the last column is the least time in which a leader can commit a write.`,
    },
  ],
});
