import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { findScenario } from "../../src/course/lab/index.ts";
import { codeVersion } from "../../src/tools/package/code-version.ts";
import { parseReplay, runSaved } from "../../src/tools/simulator/index.ts";
import { readTrace } from "../../src/tools/trace/index.ts";
import { quorateHere } from "../e2e/cli/command.ts";
import { releasedFile, releases } from "./release.ts";

it.each([
  ["0.2.0", "steps 1", "clocks/lamport", "LC1-converse"],
  ["0.2.0", "steps 2", "clocks/lamport", "LC1-converse"],
  ["0.5.0", "steps 2", "links/perfect", "PL2"],
] as const)("a run that %s has saved as %s violates its property again", (release, format, id, property) => {
  // The formats differ in the names of numbered processes only, and clocks/lamport has none.
  const steps = readFileSync(releasedFile(release, "steps.json"), "utf8").replace("steps 2", format);
  expect(runSaved(findScenario(id)!, steps)).toMatchObject([{ property }]);
});

it("a trace of programs that 0.5.0 has written shows its statements and its violation", async () => {
  const file = releasedFile("0.5.0", "orders.trace");
  const { status, stdout } = await quorateHere(["export", file, "--to", "text", "--all"]);
  expect(status).toBe(0);
  for (const words of ["INSERT INTO orders", "LRANGE jobs", "a job is lost"]) expect(stdout).toContain(words);
});

describe.each(releases)("output of %s", (release) => {
  it("a trace file of an earlier release opens and is drawn", async () => {
    const file = releasedFile(release, "paxos.trace");
    expect(readTrace(readFileSync(file, "utf8")).events.length).toBeGreaterThan(100);
    const { status, stdout } = await quorateHere(["export", file, "--to", "svg"]);
    expect([status, stdout.length > 1_000]).toEqual([0, true]);
  });

  it("a replay string of an earlier release is refused if the code has changed, but replays with --anyway", async () => {
    const string = readFileSync(releasedFile(release, "replay.txt"), "utf8").trim();
    const isSameCode = parseReplay(string).code === codeVersion();
    expect(await quorateHere(["replay", string])).toMatchObject(
      isSameCode ? { status: 1 } : { status: 64, stderr: expect.stringContaining("--anyway") },
    );
    const { status, stdout } = await quorateHere(["replay", string, "--anyway"]);
    expect([status, stdout]).toEqual([1, expect.stringContaining("LC1-converse")]);
  });
});
