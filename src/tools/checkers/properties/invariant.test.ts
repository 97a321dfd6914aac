import { expect, it } from "vitest";
import { zyzzyva } from "../../../../test/attacks/protocols/zyzzyva.ts";
import { prepare, runCampaign } from "../../simulator/index.ts";
import { invariant } from "./invariant.ts";
import type { AnyProperty } from "./property.ts";

type State = { readonly view: number };

const verdictOn = (property: AnyProperty) => {
  const prepared = prepare(zyzzyva);
  const plan = [{ kind: "byzantine", at: 0, node: 2, behaviour: "silent" }] as const;
  const setup = { ...prepared.setup, properties: [property], plan, faults: { traitors: 0, crashes: 0 } };
  return runCampaign({ ...prepared, setup }, { runs: 2, shrinkRunsMax: 0 }).verdicts[0]!;
};

it("an invariant sees the states and the ids of the correct processes", () => {
  const seen = invariant<State>(
    "I",
    "",
    (all, nodes) => all.every(({ view }) => view >= 1) && nodes.join() === "0,1,3",
  );
  expect(verdictOn(seen).verdict).toBe("holds");
});

it("a violated invariant quotes its text", () => {
  const early = invariant<State>("I", "Views stay below 3.", (all) => all.every(({ view }) => view < 3));
  expect(verdictOn(early)).toMatchObject({ verdict: "violated", clause: expect.stringContaining("stay below 3") });
});

it("an invariant with a misspelt path is undecided, and lists the paths", () => {
  expect(verdictOn(invariant("I", "", () => true, "lnks"))).toMatchObject({
    verdict: "unknown",
    clause: expect.stringMatching(/no process has a module at the path "lnks".*: "" \(the top\)/),
  });
});

it("an invariant that throws names the line of the user's code", () => {
  const thrown = Object.assign(new Error("boom"), { stack: "Error: boom\n    at holds (/home/ann/mine.ts:12:3)" });
  const throwing = invariant("I", "", () => {
    throw thrown;
  });
  expect(() => verdictOn(throwing)).toThrow("property I throws: boom (mine.ts:12)");
});

it("an invariant that returns nothing is an error", () => {
  expect(() => verdictOn(invariant("I", "", (() => undefined) as never))).toThrow("must return true or false");
});
