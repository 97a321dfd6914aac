import { fileURLToPath } from "node:url";
import { assertHolds } from "quorate/testing";
import { expect, it } from "vitest";
import { quorate } from "../../e2e/cli/command.ts";
import { firstSeed, runsOf } from "../../support/scale.ts";

const pathOf = (name: string): string => fileURLToPath(new URL(name, import.meta.url));

const seedsPerTest = runsOf(5, 200);
const batches = Array.from({ length: runsOf(1, 10) }, (_, at) => at);

it("a replica catches up although it has missed the entry that added the leader", () =>
  assertHolds(new URL("absent-member.system.ts", import.meta.url), { runs: 5 }));

it.each(batches)("the store keeps its promises under all faults, in batch %i of seeds", (batch) => {
  const seed = firstSeed + batch * seedsPerTest;
  const seeds = ["--seed", `${seed}`, "--runs", `${seedsPerTest}`, "--shrink-steps", "1"];
  const { status, stdout, stderr } = quorate(["run", `${pathOf("store.system.ts")}#current`, ...seeds]);
  expect(status, stdout + stderr).toBe(0);
});
