import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { scenarios } from "../../src/course/lab/index.ts";
import { firstDifference, type RunHash, traceOf } from "../../src/tools/simulator/index.ts";
import { releasedLines } from "../released/release.ts";

const script = fileURLToPath(new URL("./print-hashes.mjs", import.meta.url));
const hashesOf = (node: string, ...args: readonly string[]): readonly RunHash[] =>
  JSON.parse(execFileSync(node, [script, ...args], { encoding: "utf8", maxBuffer: 1 << 26 })) as RunHash[];

/** The path of a second Node version to compare with, if the environment provides one. */
const others = [process.env["QUORATE_OTHER_NODE"] ?? []].flat();

describe("the same seed gives the same hash", () => {
  const here = hashesOf(process.execPath, "forwards");

  it("the determinism check covers every scenario of the lab", () => {
    expect(new Set(here.map(({ scenario }) => scenario)).size).toBe(scenarios.length);
    // A few scenarios make no random choice and have the same hash for every seed.
    expect(new Set(here.map(({ hash }) => hash)).size).toBeGreaterThan(0.8 * here.length);
  });

  it("a seed gives the hash that it gave in release 0.5.0", () => {
    const released = releasedLines("0.5.0", "run-hashes.txt");
    const lineOf = (id: string): string => {
      const runs = here.filter(({ scenario }) => scenario === id);
      return [id, ...runs.map(({ hash }) => hash.toString(16).padStart(8, "0"))].join(" ");
    };
    expect(released.map((line) => lineOf(line.split(" ")[0]!))).toEqual(released);
  });

  it("a seed gives the same hash in two processes that run the scenarios in opposite orders", () => {
    expect(hashesOf(process.execPath, "backwards")).toEqual(here);
  });

  it.each(others)("a seed gives the same hash on this Node and on another one", (other) => {
    expect(hashesOf(other, "forwards")).toEqual(here);
  });
});

describe("the determinism check", () => {
  it.each(["map-in-arrival-order", "date", "math-random"])("detects nondeterminism from %s", (name) => {
    const path = fileURLToPath(new URL(`./negative/${name}.mjs`, import.meta.url));
    expect(hashesOf(process.execPath, "backwards", path)).not.toEqual(hashesOf(process.execPath, "forwards", path));
  });

  it("reports the first event at which two runs differ", () => {
    const [scenario] = scenarios;
    expect(firstDifference(traceOf(scenario!, 1), traceOf(scenario!, 1))).toBe(null);
    expect(firstDifference(traceOf(scenario!, 1), traceOf(scenario!, 2))).toMatch(/^event \d+: here .+; there .+/);
  });
});
