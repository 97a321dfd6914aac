import { expect, it } from "vitest";
import { firstSeed } from "../support/scale.ts";
import { chaos, resultOf } from "./run-chaos.ts";

it("the chaos run loses nothing with --storage, whose short run can't tell whether disk and memory level off", () => {
  const { status, stdout } = chaos("--storage", "--seconds", "5", "--seed", `${firstSeed}`, "--json");
  expect(resultOf(stdout)).toMatchObject({ violations: [], neverHappened: [], unknowns: { length: 1 } });
  expect(status).toBe(2);
});
