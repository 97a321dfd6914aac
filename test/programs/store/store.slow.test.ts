import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { assertHolds } from "quorate/testing";
import { expect, it } from "vitest";
import { quorate } from "../../e2e/cli/command.ts";
import { unpack } from "../../released/release.ts";
import { firstSeed, runsOf } from "../../support/scale.ts";
import { releasedFolder } from "./builds.ts";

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

it("the same system finds that release 0.3.0 hangs on full disks, and accepts a shortened log", () => {
  unpack("0.3.0", "build", releasedFolder);
  const findings = ["a read fails while only disks are full", "takes part, although it has lost what it had synced"];
  const args = ["--import", "tsx", pathOf("find-violations.ts"), "released", "300", ...findings];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
  expect(status, stdout + stderr).toBe(0);
});
