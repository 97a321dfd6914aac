import { describe, expect, it } from "vitest";
import { fixedAndFreshSeeds } from "../../../../test/support/scale.ts";
import { seeded } from "../../../model/index.ts";
import { prepare, runCampaign, runOnce } from "../../../tools/simulator/index.ts";
import type { AnyFiniteProtocol, FiniteProtocol } from "./finite-protocol.ts";
import {
  alternatingMessengers,
  countInWindow,
  labelledMessengers,
  oneMessengerEach,
  repeatUntilTimeout,
} from "./finite-protocols.ts";
import { breakingPlays, disagreement, everyPlay, failureOf, lastMessengerChain, resultOf } from "./last-messenger.ts";
import { generalsProtocols, twoGeneralsOf, twoGeneralsScenario } from "./two-generals.scenario.ts";

const honest: readonly AnyFiniteProtocol[] = [
  ...[1, 2, 3, 4, 5, 8, 12].map(alternatingMessengers),
  oneMessengerEach,
  ...[1, 3, 6].map(labelledMessengers),
  ...[2, 3, 5].map(repeatUntilTimeout),
  countInWindow(4, 3, 3),
];

/** A random protocol: its decisions are tables over the received messages. It may be useless, but must be accepted. */
const arbitrary = (seed: number): FiniteProtocol<string, string> => {
  const draws = seeded(seed);
  const bit = (what: string, state: string): boolean =>
    draws.chance(
      what,
      [...state].reduce((sum, unit) => (sum * 31 + unit.charCodeAt(0)) | 0, 7),
      0,
      0.6,
    );
  return {
    name: `drawn from seed ${seed}`,
    rounds: 4,
    init: (general) => `${general}`,
    send: (state, round) => (bit("send", `${state}@${round}`) ? state : null),
    receive: (state, _round, message) => `${state}${message === null ? "-" : `(${message})`}`,
    attacks: (state) => bit("attack", state),
  };
};

describe("the two generals", () => {
  it("with one messenger each way, the four loss patterns give four different outcomes", () => {
    const plays = everyPlay(oneMessengerEach).map((play) => [play.caught.map(({ from }) => from), resultOf(play)]);
    expect(plays).toEqual([
      [[], "the city is captured"],
      [[1], "army 2 is defeated"],
      [[0], "army 1 is defeated"],
      [[0, 1], "nothing happens"],
    ]);
    const all = honest.flatMap((protocol) => everyPlay(protocol).map(resultOf));
    expect(new Set(all).size).toBe(4);
  });
});

describe("no finite protocol solves the problem", () => {
  it.each(honest.map((protocol) => [protocol.name, protocol] as const))(
    "finds the message whose loss makes the generals disagree in %s",
    (_name, protocol) => {
      const failure = failureOf(protocol);
      expect(failure.kind).toBe("breaks");
      if (failure.kind !== "breaks") return;
      const { before, after, messenger } = failure;
      expect(before.attack).toEqual([true, true]);
      expect(after.attack[0]).not.toBe(after.attack[1]);
      // The two runs differ only in the last delivered message, and its sender decides the same in both.
      expect(after.arrived).toEqual(before.arrived.slice(0, -1));
      expect(before.arrived.at(-1)).toEqual(messenger);
      expect(after.attack[messenger.from]).toBe(before.attack[messenger.from]);
    },
  );

  it.each(honest.map((protocol) => [protocol.name, protocol] as const))(
    "enumerating all loss patterns confirms the counterexample for %s",
    (_name, protocol) => {
      const breaking = breakingPlays(protocol);
      expect(breaking.length).toBeGreaterThan(0);
      const failure = failureOf(protocol);
      expect(breaking).toContainEqual(failure.kind === "breaks" ? failure.after : failure);
    },
  );

  it("finds how each of 2,000 arbitrary protocols fails", () => {
    const kinds = new Map<string, number>();
    for (let seed = 1; seed <= 2_000; seed++) {
      const protocol = arbitrary(seed);
      const { kind } = failureOf(protocol);
      kinds.set(kind, (kinds.get(kind) ?? 0) + 1);
      // A protocol that attacks without losses, but not without messages, must disagree in some run.
      if (kind === "breaks") expect(breakingPlays(protocol).length).toBeGreaterThan(0);
      if (kind === "attacks unasked") expect(lastMessengerChain(protocol).at(-1)!.attack).toEqual([true, true]);
    }
    expect([...kinds.keys()].sort()).toEqual([
      "attacks unasked",
      "breaks",
      "disagrees without a loss",
      "never attacks",
    ]);
  });

  it("throws for a protocol whose decision depends on more than the general's view", () => {
    let decisions = 0;
    const cheating: FiniteProtocol<number, number> = {
      name: "attacks twice and never again",
      rounds: 3,
      init: (general) => general,
      send: () => 1,
      receive: (state) => state,
      attacks: () => ++decisions <= 2,
    };
    expect(() => failureOf(cheating)).toThrow("acted on whether he arrived");
  });

  it("dropping the last delivered message again and again leads from a joint attack to no attack", () => {
    const chain = lastMessengerChain(alternatingMessengers(5));
    expect(chain.map(({ arrived }) => arrived.length)).toEqual([5, 4, 3, 2, 1, 0]);
    expect(chain.at(-1)!.attack).toEqual([false, false]);
    expect(chain.map(resultOf)).toEqual([
      "the city is captured",
      "army 1 is defeated",
      ...Array.from({ length: 4 }, () => "nothing happens"),
    ]);
  });

  it("at 10 % loss, each additional messenger divides the risk of disagreement by ten", () => {
    const curve = [1, 2, 3, 4, 5, 6].map((messengers) => disagreement(labelledMessengers(messengers), 0.1));
    curve.forEach((probability, at) => {
      expect(probability).toBeCloseTo(1 / [10, 100, 1_000, 10_000, 100_000, 1_000_000][at]!, 12);
    });
  });
});

describe("the scenario generals/two agrees with the analysis", () => {
  it("if the same messages are lost, the simulator and the enumeration give the same decisions", () => {
    const protocol = alternatingMessengers(4);
    const prepared = prepare(twoGeneralsOf("two-generals/own", protocol), { loss: 0.3 }, { network: "fair-loss" });
    const results = new Set<string>();
    for (const seed of fixedAndFreshSeeds(200)) {
      const { trace } = runOnce(prepared, { kind: "seed", seed, edits: [] }, { trace: true, stopAtViolation: false });
      const decisions = trace!.events.filter(({ kind }) => kind === "answer");
      const caught = trace!.events
        .filter(({ kind }) => kind === "drop")
        .map(({ data }) => (data as { readonly round: number }).round);
      const isCaught = ({ round }: { readonly round: number }): boolean => caught.includes(round);
      const expected = everyPlay(protocol).find(
        (play) => play.caught.every(isCaught) && play.arrived.every((messenger) => !isCaught(messenger)),
      )!;
      expect(decisions.map(({ node, name }) => [node, name === "attack"]).sort()).toEqual(
        expected.attack.map((attacks, node) => [node, attacks]),
      );
      results.add(resultOf(expected));
    }
    expect(results.size).toBeGreaterThanOrEqual(2);
  });

  it.each(generalsProtocols)("an exhaustive search violates TG1 only with message loss: %s", (protocol) => {
    const set = { protocol, messengers: 4 };
    const prepared = prepare(twoGeneralsScenario, set, { network: "fair-loss" });
    const { verdicts } = runCampaign(prepared, { exhaustive: true, lossesMax: 8, first: "TG1" });
    expect(verdicts.map(({ property, verdict }) => [property, verdict])).toContainEqual(["TG1", "violated"]);
    const reliable = runCampaign(prepare(twoGeneralsScenario, set), { exhaustive: true });
    expect(reliable.verdicts.map(({ verdict, strength }) => [verdict, strength.by])).toEqual([
      ["holds", "exhaustive"],
      ["holds", "exhaustive"],
      ["holds", "exhaustive"],
    ]);
  });
});
