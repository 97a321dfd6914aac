import { describe, expect, it } from "vitest";
import { searchThatMustHold } from "../../../../../test/support/must-hold.ts";
import { runsOf } from "../../../../../test/support/scale.ts";
import { withProperties } from "../../../../../test/support/with-properties.ts";
import type { SystemModel } from "../../../../model/index.ts";
import type { AnyProperty, Property, PropertyEvent } from "../../../../tools/checkers/index.ts";
import { prepare } from "../../../../tools/simulator/index.ts";
import {
  broadcastAgreement,
  broadcastValidity,
  causalOrder,
  fifoOrder,
  gapFreeTotalOrder,
  totalOrder,
  uniformBroadcastAgreement,
  uniformTotalOrder,
} from "../properties.ts";
import { fifoTotalOrderScenario, lamportTotalOrderScenario } from "./total-order.scenario.ts";

const model: SystemModel = { network: "reliable", nodes: "crash-stop", timing: "asynchronous" };
const everybody = [0, 1, 2];
const messages = ["m1", "m2"];

/** An event of a history: a broadcast or a delivery. */
interface Step {
  readonly node: number;
  readonly message: string;
  readonly kind: "request" | "indication";
}

/** Every history of three processes and two messages. Processes may crash at any point. */
function* histories(originOf: ReadonlyMap<string, number>, steps: readonly Step[] = []): Generator<readonly Step[]> {
  yield steps;
  const happened = (kind: Step["kind"], node: number, message: string): boolean =>
    steps.some((step) => step.kind === kind && step.node === node && step.message === message);
  for (const message of messages) {
    const origin = originOf.get(message)!;
    const isBroadcast = happened("request", origin, message);
    if (!isBroadcast) yield* histories(originOf, [...steps, { kind: "request", node: origin, message }]);
    for (const node of everybody)
      if (isBroadcast && !happened("indication", node, message))
        yield* histories(originOf, [...steps, { kind: "indication", node, message }]);
  }
}

const holds = (
  definition: AnyProperty,
  originOf: ReadonlyMap<string, number>,
  history: readonly Step[],
  correct: readonly number[],
): boolean => {
  const property = definition as unknown as Property;
  const state = property.init({ nodes: everybody, model, parameters: {} });
  let broken = false;
  const report = {
    premise: () => undefined,
    violated: () => {
      broken = true;
    },
  };
  history.forEach(({ kind, node, message }, event) => {
    const own: PropertyEvent = {
      kind,
      event,
      node,
      incarnation: 0,
      at: event,
      monotonic: event,
      wall: event,
      path: "",
      name: kind === "request" ? "broadcast" : "deliver",
      args: kind === "request" ? [message] : [originOf.get(message)!, message],
    };
    property.on?.(state, own, report);
  });
  const prospect = { correct, at: history.length, healed: true };
  property.end?.(state, prospect, report);
  return !broken && (property.pending?.(state, prospect) ?? null) === null;
};

/** Every non-empty set of correct processes. If all crash, no order can be violated. */
const correctSets: readonly (readonly number[])[] = Array.from({ length: 8 }, (_, bits) =>
  everybody.filter((node) => (bits >> node) % 2 === 1),
).filter(({ length }) => length > 0);

/**
 * Number of histories, each with its set of correct processes, that satisfy all premises and violate the conclusion.
 */
const counterexamples = (premises: readonly AnyProperty[], conclusion: AnyProperty): number => {
  let found = 0;
  // By symmetry, the first message is from process 0, and the second from it or another process.
  for (const second of [0, 1]) {
    const originOf = new Map([
      ["m1", 0],
      ["m2", second],
    ]);
    for (const history of histories(originOf)) {
      if (holds(conclusion, originOf, history, everybody)) continue;
      for (const correct of correctSets)
        if (premises.every((premise) => holds(premise, originOf, history, correct))) found++;
    }
  }
  return found;
};

describe("the relation between FIFO, total and causal order", () => {
  const validity = broadcastValidity("TOB1");
  const agreement = broadcastAgreement("TOB4");
  const uniformAgreement = uniformBroadcastAgreement("UTOB4");
  const fifo = fifoOrder("FRB5");
  const causal = causalOrder("CRB5");

  it("causal order implies FIFO order", () => {
    expect(counterexamples([causal], fifo)).toBe(0);
  });

  it("FIFO order does not imply causal order", () => {
    expect(counterexamples([validity, agreement, fifo], causal)).toBeGreaterThan(0);
  });

  it("FIFO and non-uniform total order do not imply causal order", () => {
    expect(counterexamples([validity, agreement, fifo, totalOrder("TOB5")], causal)).toBeGreaterThan(0);
  });

  it("FIFO and uniform total order with gaps do not imply causal order", () => {
    expect(counterexamples([validity, uniformAgreement, fifo, uniformTotalOrder("UTOB5")], causal)).toBeGreaterThan(0);
  });

  it("FIFO and gap-free uniform total order imply causal order", () => {
    expect(counterexamples([validity, uniformAgreement, fifo, gapFreeTotalOrder("gap-free")], causal)).toBe(0);
  });

  for (const [name, of] of [
    ["FIFO over a sequencer", fifoTotalOrderScenario],
    ["Lamport clocks", lamportTotalOrderScenario],
  ] as const) {
    it(`the lab's FIFO total order is gap-free and causal: ${name}`, () => {
      const { verdicts } = searchThatMustHold(prepare(withProperties(of, causal, gapFreeTotalOrder("no gap"))), {
        runs: runsOf(300, 1_000),
        cover: "outside",
      });
      const outcome = Object.fromEntries(verdicts.map(({ property, verdict }) => [property, verdict]));
      expect([outcome["CRB5"], outcome["no gap"], outcome["TOB5"]]).toEqual(["holds", "holds", "holds"]);
    });
  }
});
