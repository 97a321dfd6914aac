import { beforeAll, describe, expect, it } from "vitest";
import { chaos, resultOf, run, script } from "./run-chaos.ts";

// Seeds whose plans begin with the fault that matters, so that the runs are short.
describe("a faulty build is found by faults on real processes", () => {
  beforeAll(() => {
    // Compiles what `chaos` starts.
    expect(run(script, ["--help"]).status).toBe(0);
  }, 300_000);

  it("one whose disk says that bytes are durable when it has only taken them", () => {
    const { status, stdout } = chaos("--seconds", "3", "--seed", "35836", "--broken", "no-sync", "--json");
    expect(resultOf(stdout).violations.join("\n")).toMatch(/lost|not linearizable/);
    expect(status).toBe(1);
  });

  it("one whose leader answers reads when it was deposed", () => {
    const { status, stdout } = chaos("--seconds", "120", "--seed", "18536", "--broken", "stale-reads", "--json");
    expect(resultOf(stdout).violations.join("\n")).toContain("the history is not linearizable: get(");
    expect(status).toBe(1);
  });

  it.each([
    ["lost-events", "WATCH3"],
    ["early-expiry", "LEASE1"],
    ["no-fencing", "LOCK3"],
  ])("%s, which violates %s", (build, guarantee) => {
    const { status, stdout } = chaos("--seconds", "3", "--seed", "9694", "--broken", build, "--json");
    expect(resultOf(stdout).violations.join("\n")).toContain(`(${guarantee})`);
    expect(status).toBe(1);
  });
});
