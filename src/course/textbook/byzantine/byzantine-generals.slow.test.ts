import { describe, expect, it } from "vitest";
import type { AnyScenario } from "../../../tools/simulator/index.ts";
import { prepare, runCampaign } from "../../../tools/simulator/index.ts";
import { oralMessagesScenario } from "./oral-messages.scenario.ts";
import { signedMessagesScenario } from "./signed-messages.scenario.ts";

/** Every message takes exactly the maximum delay, so the only remaining choice is what traitors send. */
const exactDelays = { delayMsMin: 10, delayMsMax: 10 };

const exhaustively = (scenario: AnyScenario, parameters: object) =>
  runCampaign(prepare(scenario, parameters as never), { exhaustive: true, cover: "outside", shrinkRunsMax: 100 });

const verdictsOf = ({ verdicts }: ReturnType<typeof runCampaign>) =>
  Object.fromEntries(verdicts.map(({ property, verdict, strength }) => [property, `${verdict} by ${strength.by}`]));

describe("oral messages with one traitor, over all its possible lies", () => {
  it("oral messages with four generals tolerate every lie of one traitor", () => {
    const result = exhaustively(oralMessagesScenario, exactDelays);
    expect(verdictsOf(result)).toEqual({
      IC0: "holds by exhaustive",
      IC1: "holds by exhaustive",
      IC2: "holds by exhaustive",
    });
    // There are two orders. The traitor is the commander, with ten possible messages for each of three receivers, or
    // one of three lieutenants, with two receivers.
    expect(result.runs).toBe(2 * (10 ** 3 + 3 * 10 ** 2));
  });

  it("oral messages with three generals and one traitor violate IC2 but not IC1", () => {
    const result = exhaustively(oralMessagesScenario, { n: 3, ...exactDelays });
    expect(verdictsOf(result)).toEqual({
      IC0: "holds by exhaustive",
      IC1: "holds by exhaustive",
      IC2: "violated by counterexample",
    });
    expect(result.complete).toBe(true);
  });
});

describe("n = 3f fails, n = 3f + 1 holds", () => {
  for (const { f, n, expected } of [
    { f: 1, n: 3, expected: "violated" },
    { f: 1, n: 4, expected: "holds" },
    { f: 2, n: 6, expected: "violated" },
    { f: 2, n: 7, expected: "holds" },
  ])
    it(`oral messages satisfy IC2 only if n > 3f: n = ${n}, f = ${f}`, () => {
      const { verdicts } = runCampaign(prepare(oralMessagesScenario, { n, f }), {
        runs: 300,
        cover: "outside",
        shrinkRunsMax: 50,
        ...(expected === "violated" ? { first: "IC2" } : {}),
      });
      expect(verdicts.find(({ property }) => property === "IC2")?.verdict).toBe(expected);
    });
});

describe("signed messages", () => {
  it("with signed messages, three generals tolerate one traitor, over all its possible lies", () => {
    expect(verdictsOf(exhaustively(signedMessagesScenario, { ...exactDelays, outOfTurn: false }))).toEqual({
      IC0: "holds by exhaustive",
      IC1: "holds by exhaustive",
      IC2: "holds by exhaustive",
    });
  });

  it("with signed messages, four generals tolerate two traitors", () => {
    const { verdicts } = runCampaign(prepare(signedMessagesScenario, { n: 4, f: 2 }), { runs: 300, cover: "outside" });
    expect(verdicts.map(({ verdict }) => verdict)).toEqual(["holds", "holds", "holds"]);
  });
});
