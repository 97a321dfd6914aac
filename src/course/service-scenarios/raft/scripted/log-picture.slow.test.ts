import { describe, expect, it } from "vitest";
import { reach } from "../../../../tools/explorer/index.ts";
import { prepare } from "../../../../tools/simulator/index.ts";
import { drawDiagram } from "../../../../tools/trace/index.ts";
import { couldTheseLogsBe, goalsOfLogs, type LogPicture, logsScenario } from "./log-picture.ts";

const stagesOf = (picture: LogPicture): readonly string[] => goalsOfLogs(picture).map(({ id }) => id);

describe("the search for a run that produces given logs", () => {
  it("finds a run that produces logs with the terms [3], [3, 3, 4] and [3, 3, 5]", () => {
    const stages = stagesOf([[3], [3, 3, 4], [3, 3, 5]]);
    expect(stages).toEqual(["begins-3", "term-3", "begins-4", "term-4", "begins-5", "term-5"]);
    const { outcome, run } = reach(prepare(couldTheseLogsBe), { stages, timeoutsMax: 7, arrivalsMax: 50 });
    expect(outcome).toBe("reached");
    const leaders = run!.trace.events.filter(
      ({ kind, name, data }) =>
        kind === "answer" && name === "leadership" && (data as readonly unknown[])[0] === "leader",
    );
    expect(leaders.map(({ node, data }) => [node, (data as readonly unknown[])[1]])).toEqual([
      [2, 3],
      [1, 4],
      [2, 5],
    ]);
    expect(drawDiagram(run!.trace, { ascii: true })).toContain("indication leadership(leader, t5, s3)");
  });

  it("finds no run for logs with the terms [1, 2], [2] and [], since term 2 cannot start at two indexes", () => {
    const picture: LogPicture = [[1, 2], [2], []];
    const found = reach(prepare(logsScenario("test/logs", "", picture)), {
      stages: stagesOf(picture),
      timeoutsMax: 3,
      arrivalsMax: 50,
    });
    expect(found.stages.map(({ id, reached, cut }) => [id, reached, cut])).toEqual([
      ["begins-1", true, "goal"],
      ["term-1", true, "goal"],
      ["begins-2", true, "goal"],
      ["term-2", false, null],
    ]);
    expect([found.outcome, found.run]).toEqual(["unknown", null]);
  });
});
