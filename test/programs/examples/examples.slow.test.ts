import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { assertHolds } from "quorate/testing";
import { expect, it } from "vitest";
import { quorate } from "../../e2e/cli/command.ts";
import { firstSeed, freshSeeds, runsOf } from "../../support/scale.ts";

/** Each example exports the system `broken`, and all but liferaft also export `repaired`. */
const urlOf = (example: string, name: string): URL =>
  new URL(`${example}/${example}.system.ts#${name}`, import.meta.url);

const failureOf = (example: string): string => {
  const { status, stdout } = quorate(["run", `${fileURLToPath(urlOf(example, ""))}#broken`, "--runs", "100"]);
  expect(status, stdout).toBe(1);
  return stdout;
};

it("finds the double charge, and shows the lost reply in at most ten rows", () => {
  const report = failureOf("shop");
  expect(report).toContain("charged twice: a,a");
  expect(report).toMatch(/✕.*lost, connection reset: POST \/charge → 200/);
  expect(report.match(/^[ !] +\d* +\d+\.\d {2}/gm)!.length).toBeLessThanOrEqual(10);
});

it("the repaired shop holds", () =>
  assertHolds(urlOf("shop", "repaired"), { seed: firstSeed, runs: runsOf(50, 1_000) }));

it("finds the increment that an unfenced lock loses within 100 seeds", () =>
  expect(failureOf("counter")).toMatch(/two increments return \d.*pauses/s));

it("the fenced counter holds", () =>
  assertHolds(urlOf("counter", "repaired"), { seed: firstSeed, runs: runsOf(50, 200) }));

it("finds within 100 seeds that liferaft commits two commands at one index", () =>
  expect(failureOf("liferaft")).toMatch(/index \d is committed as \w+ and as \w+/));

const hashesOf = (example: string, seeds: readonly string[]): object => {
  const loader = new URL("../../support/native-typescript.mjs", import.meta.url).href;
  const files = [new URL("../run-seeds.ts", import.meta.url), urlOf(example, "")].map((url) => fileURLToPath(url));
  const args = ["--no-warnings", "--expose-gc", "--import", loader, ...files, "broken", ...seeds];
  return JSON.parse(execFileSync(process.execPath, args, { encoding: "utf8" })).hashes;
};

it.each(["shop", "counter", "liferaft"])("%s: seeds give equal hashes in another process and order", (example) => {
  const seeds = freshSeeds(runsOf(30, 200)).map(String);
  const forwards = hashesOf(example, seeds);
  expect(new Set(Object.values(forwards)).size).toBe(seeds.length);
  expect(hashesOf(example, seeds.toReversed())).toEqual(forwards);
});
