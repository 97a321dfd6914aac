// The campaign runs the systems. These tests only compare the table of the bugs with the page and the pinned packages.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { aliasOf, bugs, currentRuns, runsMax, sources, systemText } from "../../bench/track-record/bugs.ts";
import { factsOf, meanText, missesHeading } from "../../bench/track-record/report.ts";

const read = (file: string): string => readFileSync(join(sources, file), "utf8");

describe("the track record", () => {
  const page = read("../../docs/verify/track-record.md");

  it("has each bug on its page, among the found or the missed ones", () => {
    const factsIn = (text = "") => (text.match(/^\| \[.*/gm) ?? []).map((row) => row.slice(2).split(" | ").slice(0, 4));
    const [found, missed] = page.split(missesHeading);
    expect(factsIn(found)).toEqual(bugs.filter((bug) => bug.isFound).map(factsOf));
    expect(factsIn(missed)).toEqual(bugs.filter((bug) => !bug.isFound).map(factsOf));
    expect(page).toContain(`at most ${runsMax} runs`);
    expect(page).toContain(`${currentRuns} runs found no violation`);
  });

  it("pins the affected and the current version of each package", () => {
    const { packages } = JSON.parse(read("package-lock.json"));
    for (const bug of bugs)
      for (const version of [bug.affected, bug.current])
        expect(packages[`node_modules/${aliasOf(bug.package, version)}`]).toMatchObject({ name: bug.package, version });
  });

  it("states each budget of faults that is not the default", () => {
    for (const bug of bugs) expect(/^ {2}faults: \{ (.*) \},$/m.exec(systemText(bug))?.[1]).toBe(bug.faults);
  });

  it("counts a search that misses its bug with all its runs", () => {
    const row = { bug: bugs[0]!, searches: 2, finds: [{ runs: 2, cpuSeconds: 1 }] };
    expect(meanText([row])).toContain(`is ${Math.sqrt(2 * runsMax)} runs`);
  });
});
