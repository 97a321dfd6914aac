import { describe, expect, it } from "vitest";
import { boundsCells } from "../../../src/course/lab/catalog/bounds.ts";
import { quorateHere } from "./command.ts";

/** The command of each small cell, and the exit code that the table predicts for it. */
const small = boundsCells([3, 4], [1]).map(({ command, system, n }) => ({
  command,
  exit: n < system.fewest(1) ? 1 : 0,
}));

describe("quorate bounds", () => {
  it.each(small)("$command exits with $exit", async ({ command, exit }) => {
    const runs = command.endsWith("--exhaustive") ? [] : ["--runs", "100"];
    expect((await quorateHere([...command.split(" "), ...runs, "--no-story"])).status).toBe(exit);
  });

  it("draws the three runs of the hexagon argument in 80 columns", async () => {
    const { stdout, status } = await quorateHere(["bounds", "--hexagon"]);
    expect(status).toBe(0);
    expect(stdout).toMatch(/1: g3 lies +2: g2 lies +3: g1 lies/);
    expect(stdout).toMatch(/✘ g2 obeys R +✔ g3 obeys R +✔ g2 and g3 obey R/);
    expect(Math.max(...stdout.split("\n").map((line) => line.length))).toBeLessThanOrEqual(80);
  });
});
