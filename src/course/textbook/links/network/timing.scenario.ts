import { network, type TimingModel } from "../../../../model/index.ts";
import { type AnyProperty, properties } from "../../../../tools/checkers/index.ts";
import {
  type AnyScenario,
  type ExpectedCounterexample,
  integer,
  numbered,
  scenario,
} from "../../../../tools/simulator/index.ts";
import { reliableDelivery } from "../properties.ts";
import { eventuallyTimelyDelivery, timelyDelivery } from "./timing.properties.ts";

const delayMsMax = 10;
const boundFactorMax = 5;
const windowMs = 300;

/** The settings in terms of which the partially synchronous models state their guarantees. */
interface Bounds {
  readonly delayMsMax: number;
  readonly boundFactorMax: number;
  readonly windowMs: number;
  readonly gstMs: number;
}

const scenarioOf = (
  timing: TimingModel,
  title: string,
  about: string,
  property: (bounds: Bounds) => AnyProperty,
  counterexamples: readonly ExpectedCounterexample[],
): AnyScenario =>
  scenario({
    id: `links/${timing}`,
    title,
    about,
    model: { network: "reliable", nodes: "crash-stop", timing },
    parameters: {
      sends: integer("messages of the first process, one every 20 ms", 25, 1, 1_000),
      pauseMs: integer("how long the second process pauses, 0 for not at all", 0, 0, 200),
    },
    setup: ({ sends, pauseMs }, _model, _rules, settings) => ({
      processes: [0, 1].map((node) => ({ ...numbered(node), stack: network() })),
      workload: () => [
        {
          node: 0,
          calls: Array.from({ length: sends }, (_, at) => ({ request: "send", args: [1, `m${at + 1}`], afterMs: 20 })),
        },
      ],
      properties: properties(
        reliableDelivery("PL1"),
        property({ delayMsMax, boundFactorMax, windowMs, gstMs: windowMs, ...settings }),
      ),
      // This scenario tests the delay dial. Processes add their own delays only if requested explicitly.
      faults: { pauses: 0, partitions: 0, slowNodes: 0 },
      plan: pauseMs > 0 ? [{ kind: "pause", at: 100, until: 100 + pauseMs, node: 1 }] : [],
      windowMs,
      patienceMs: 700,
      // The properties state these bounds as numbers, so no run may draw others.
      dials: { delayMsMax, gstMs: windowMs, boundFactorMax, knobs: "as set" },
    }),
    counterexamples,
  });

export const synchronousScenario: AnyScenario = scenarioOf(
  "synchronous",
  "Synchronous systems: messages arrive within a known bound",
  "The network keeps its bound in every run. With pauseMs=100 the receiver pauses, as in a garbage collection or the migration of a virtual machine. The bound is then broken although the network is perfect: synchrony is a promise of the processes too.",
  (bounds) => timelyDelivery("SYN1", bounds.delayMsMax),
  [
    { change: "the receiving process pauses", parameters: { pauseMs: 100 }, violates: "SYN1", eventsMax: 12 },
    {
      change: "the bound holds only from some unknown time on",
      model: { timing: "eventually-synchronous" },
      violates: "SYN1",
      eventsMax: 12,
    },
  ],
);

export const eventuallySynchronousScenario: AnyScenario = scenarioOf(
  "eventually-synchronous",
  "Partial synchrony: a known bound that holds eventually",
  "Before the global stabilization time (GST) a message may take any time. After it, the known bound holds. No process knows when GST is.",
  // The bound must hold once the fault window has ended, and the last message sent within it has had time to arrive.
  (bounds) =>
    eventuallyTimelyDelivery("GST1", bounds.delayMsMax, Math.max(bounds.windowMs, bounds.gstMs) + bounds.delayMsMax),
  [{ change: "there is no bound at all", model: { timing: "asynchronous" }, violates: "GST1" }],
);

export const unknownBoundScenario: AnyScenario = scenarioOf(
  "unknown-bound",
  "Partial synchrony: a bound that no process knows",
  "A bound holds from the start, but no process knows it, and each run has another one. Timeouts must grow until they exceed it.",
  (bounds) => timelyDelivery("UNK1", bounds.delayMsMax * bounds.boundFactorMax),
  [{ change: "there is no bound at all", model: { timing: "asynchronous" }, violates: "UNK1", eventsMax: 12 }],
);
