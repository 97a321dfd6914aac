import { describe, expect, it } from "vitest";
import { firstSeed } from "../support/scale.ts";
import { chaos, resultOf } from "./run-chaos.ts";

describe("the chaos run with PBFT", () => {
  it("finds no violation with one Byzantine replica", () => {
    const { status, stdout, stderr } = chaos(
      "--consensus",
      "pbft",
      "--seconds",
      "60",
      "--seed",
      `${firstSeed}`,
      "--json",
    );
    const result = resultOf(stdout === "" ? `{"violations": [${JSON.stringify(stderr)}]}` : stdout);
    expect(result.violations).toEqual([]);
    expect(result.neverHappened).toEqual([]);
    expect(status).toBe(0);
  });

  it("finds a non-linearizable read if two of four replicas are Byzantine", () => {
    const args = ["--consensus", "pbft", "--broken", "two-liars", "--seconds", "3", "--seed", "1", "--json"];
    const { status, stdout } = chaos(...args);
    expect(resultOf(stdout).violations.join("\n")).toContain("the history is not linearizable: get(");
    expect(status).toBe(1);
  });
});
