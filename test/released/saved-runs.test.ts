import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { scenarios } from "../../src/course/lab/index.ts";
import { codeVersion } from "../../src/tools/package/code-version.ts";
import { parseReplay, runSaved } from "../../src/tools/simulator/index.ts";
import { readTrace } from "../../src/tools/trace/index.ts";
import { quorateHere } from "../e2e/cli/command.ts";
import { releasedFile, releases, releasesFrom } from "./release.ts";

it.each([["0.2.0", "steps 1"] as const, ...releasesFrom("0.2.0").map((release) => [release, "steps 2"] as const)])(
  "a run that %s has saved as %s violates its property again",
  (release, format) => {
    // The formats differ in the names of numbered processes only, and this scenario has none.
    const steps = readFileSync(releasedFile(release, "steps.json"), "utf8").replace("steps 2", format);
    const lamport = scenarios.find(({ id }) => id === "clocks/lamport")!;
    expect(runSaved(lamport, steps)).toMatchObject([{ property: "LC1-converse" }]);
  },
);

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
