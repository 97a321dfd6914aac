import { expect, it } from "vitest";
import { firstSeed } from "../support/scale.ts";
import { chaos, resultOf } from "./run-chaos.ts";

it("the chaos run injects every fault and finds the history linearizable", () => {
  const { status, stdout, stderr } = chaos("--seconds", "3", "--seed", `${firstSeed}`, "--json");
  const result = resultOf(stdout === "" ? `{"violations": [${JSON.stringify(stderr)}]}` : stdout);
  expect(result.violations).toEqual([]);
  expect(result.neverHappened).toEqual([]);
  expect(result.unknowns).toEqual([]);
  expect(result.operations).toBeGreaterThan(300);
  expect(status).toBe(0);
});
