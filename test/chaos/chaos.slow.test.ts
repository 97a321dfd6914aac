import { describe, expect, it } from "vitest";
import { exitCodeOf } from "./harness/exit-code.ts";
import { chaos } from "./run-chaos.ts";

describe("the chaos run", () => {
  it("exits with 0 for --help and with 64 for invalid options", () => {
    expect(chaos("--help")).toMatchObject({ status: 0, stderr: "" });
    expect(chaos("--sceonds", "5")).toMatchObject({ status: 64, stdout: "" });
    expect(chaos("--replicas", "4")).toMatchObject({ status: 64, stdout: "" });
  });

  it("causes no election with --calm, which injects no faults", () => {
    const { status, stdout } = chaos("--calm", "--seconds", "1", "--outstanding", "16", "--rate", "500", "--json");
    const result = JSON.parse(stdout) as { readonly puts: number; readonly violations: readonly string[] };
    expect(result.violations).toEqual([]);
    expect(result.puts).toBeGreaterThanOrEqual(16);
    expect(status).toBe(0);
    expect(chaos("--calm", "--broken", "no-sync")).toMatchObject({ status: 64, stdout: "" });
  });

  it("exits with 1 after a violation or a fault that never occurred, and with 2 if a check is undecided", () => {
    const result = { violations: [], neverHappened: [], unknowns: [] };
    expect(exitCodeOf(result)).toBe(0);
    expect(exitCodeOf({ ...result, neverHappened: ["full disks"] })).toBe(1);
    expect(exitCodeOf({ ...result, violations: ["a write is lost"], unknowns: ["steps"] })).toBe(1);
    expect(exitCodeOf({ ...result, unknowns: ["steps"] })).toBe(2);
  });
});
