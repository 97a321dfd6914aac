// Keeps bugs.json true. The seeds are fixed: new ones could find other bugs in these packages, which are not ours to fix.
import { beforeAll, describe, expect, it } from "vitest";
import { bugs, currentRuns, runsMax, systemText } from "../../bench/track-record/bugs.ts";
import { installPackages } from "../../bench/track-record/projects.ts";
import { search } from "../../bench/track-record/search.ts";

beforeAll(installPackages);

describe.each(bugs)("$report", (bug) => {
  const shown = { kind: "violated", clause: expect.stringMatching(bug.clause) };
  const options = { seed: 1, runs: runsMax, name: bug.isFound ? "bug" : "moreFaults" } as const;

  it(`is found in ${bug.affected}${bug.isFound ? "" : " with more faults"}`, async () => {
    expect(await search(bug, { ...options, version: bug.affected })).toMatchObject(shown);
  });

  if (!bug.isFound)
    it("is missed with the default faults", async () => {
      expect(await search(bug, { ...options, version: bug.affected, name: "bug" })).toMatchObject({ kind: "holds" });
    });

  if (bug.current !== bug.affected)
    it(`is ${bug.isInCurrent ? "still" : "not"} in ${bug.current}`, async () => {
      // A bug that is rare with the default faults could hide in so few runs.
      const name = systemText(bug).includes("export const moreFaults") ? "moreFaults" : "bug";
      const outcome = await search(bug, { version: bug.current, seed: 1, runs: currentRuns, name });
      expect(outcome).toMatchObject(bug.isInCurrent ? shown : { kind: "holds" });
    });
});
