import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { scenarios } from "../../src/course/lab/index.ts";
import { toHex } from "../../src/model/index.ts";
import { firstDifference, type RunHash, traceOf } from "../../src/tools/simulator/index.ts";

const script = fileURLToPath(new URL("./print-hashes.mjs", import.meta.url));
const hashesOf = (...args: readonly string[]): readonly RunHash[] =>
  JSON.parse(execFileSync(process.execPath, [script, ...args], { encoding: "utf8", maxBuffer: 1 << 26 })) as RunHash[];

describe("the same seed gives the same hash", () => {
  const here = hashesOf("forwards");

  it("the determinism check covers every scenario of the lab", () => {
    expect(new Set(here.map(({ scenario }) => scenario)).size).toBe(scenarios.length);
    // A few scenarios make no random choice and have the same hash for every seed.
    expect(new Set(here.map(({ hash }) => hash)).size).toBeGreaterThan(0.8 * here.length);
  });

  it("a seed gives its stored hash", async () => {
    const lines = [...Map.groupBy(here, ({ scenario }) => scenario)].map(
      ([id, runs]) => `${id} ${runs.map(({ hash }) => toHex(hash)).join(" ")}\n`,
    );
    await expect(lines.join("")).toMatchFileSnapshot("./run-hashes.golden.txt");
  });

  it("a seed gives the same hash in two processes that run the scenarios in opposite orders", () => {
    expect(hashesOf("backwards")).toEqual(here);
  });
});

describe("the determinism check", () => {
  it.each(["map-in-arrival-order", "date", "math-random"])("detects nondeterminism from %s", (name) => {
    const path = fileURLToPath(new URL(`./negative/${name}.mjs`, import.meta.url));
    expect(hashesOf("backwards", path)).not.toEqual(hashesOf("forwards", path));
  });

  it("reports the first event at which two runs differ", () => {
    const [scenario] = scenarios;
    expect(firstDifference(traceOf(scenario!, 1), traceOf(scenario!, 1))).toBe(null);
    expect(firstDifference(traceOf(scenario!, 1), traceOf(scenario!, 2))).toMatch(/^event \d+: here .+; there .+/);
  });
});
