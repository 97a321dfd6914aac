import { describe, expect, it } from "vitest";
import { chaos, resultOf } from "./run-chaos.ts";

describe("the chaos run detects a broken build", () => {
  it("detects lost writes in the no-sync build, which acknowledges writes before they are durable", () => {
    const { status, stdout } = chaos("--seconds", "3", "--seed", "1", "--broken", "no-sync", "--json");
    expect(resultOf(stdout).violations.join("\n")).toMatch(/lost|not linearizable/);
    expect(status).toBe(1);
  });

  it("detects non-linearizable reads in the stale-reads build, whose deposed leader answers reads", () => {
    const { status, stdout } = chaos("--seconds", "120", "--seed", "1", "--broken", "stale-reads", "--json");
    expect(resultOf(stdout).violations.join("\n")).toContain("the history is not linearizable: get(");
    expect(status).toBe(1);
  });

  it.each([
    ["lost-events", "WATCH3"],
    ["early-expiry", "LEASE1"],
    ["no-fencing", "LOCK3"],
  ])("detects that the %s build violates %s", (build, guarantee) => {
    const { status, stdout } = chaos("--seconds", "3", "--seed", "1", "--broken", build, "--json");
    expect(resultOf(stdout).violations.join("\n")).toContain(`(${guarantee})`);
    expect(status).toBe(1);
  });
});
