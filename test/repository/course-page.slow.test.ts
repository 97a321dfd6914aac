import { describe, expect, it } from "vitest";
import { commandOf, coursePage } from "../../scripts/docs/course-page.ts";
import { bugOf } from "../../src/course/lab/catalog/bugs.ts";
import { findScenario } from "../../src/course/lab/index.ts";
import { course } from "../../src/course/lab/syllabus/index.ts";
import { lessons as allLessons } from "../../src/course/lab/syllabus/lessons.ts";
import { searchAndReport } from "../../src/tools/reports/campaign-report.ts";
import { outcomeOf } from "../../src/tools/reports/outcome.ts";
import { prepare } from "../../src/tools/simulator/index.ts";
import { quorateHere } from "../e2e/cli/command.ts";
import { readCommand } from "../support/read-command.ts";
import { runsOf } from "../support/scale.ts";

const [, page] = coursePage();
const commands = [...page.matchAll(/`npx quorate (\w+ [^`]+|models)`/g)].map(([, command]) => command!);

/** Computes the verdicts of a `run` command with the shared search driver, without shrinking. */
const verdictsOf = (command: string, runsMax: number, wanted: string | undefined) => {
  const { words, model, parameters, bug } = readCommand(command);
  const options = new Set(["--set", "--bug", "--network", "--nodes", "--timing", "--seed", "--runs"]);
  expect(words.filter((word) => word.startsWith("--") && !options.has(word))).toEqual([]);
  const scenario = findScenario(words[1]!)!;
  const known = bug === undefined ? undefined : bugOf(scenario, bug);
  const prepared = prepare(
    scenario,
    { ...known?.parameters, ...parameters },
    { ...known?.model, ...model },
    { rules: known?.rules ?? {} },
  );
  const numberOf = (option: string, normal: number): number =>
    words.includes(option) ? Number(words[words.indexOf(option) + 1]) : normal;
  const search = {
    seed: numberOf("--seed", 1),
    runs: numberOf("--runs", runsMax),
    shrinkRunsMax: 0,
    laws: { rebuild: false, freeze: false },
    until: { isWanted: (property: string) => property === wanted, runsAfter: 0 },
  };
  const task = { drawing: { width: 80, colour: false, ascii: false }, code: "test", exhaustive: false };
  return searchAndReport(prepared, search, task).report.verdicts;
};

/** Fewer than the command's default for --runs, so that a slow machine also gets that far within its time limit. */
const runsDefault = 1_000;

const expectVerdict = (command: string, violates: string | undefined): void => {
  if (violates !== undefined) {
    const verdicts = verdictsOf(command, runsDefault, violates);
    return expect(verdicts).toContainEqual(expect.objectContaining({ property: violates, verdict: "violated" }));
  }
  const few = verdictsOf(command, runsOf(20, runsDefault), undefined);
  // A short search may never check a rare property, so an undecided one is repeated in full.
  const verdicts = outcomeOf({ verdicts: few }) === "unknown" ? verdictsOf(command, runsDefault, undefined) : few;
  expect(verdicts.filter(({ verdict }) => verdict !== "holds")).toEqual([]);
};

const expectSuccess = async (command: string): Promise<void> => {
  const { words } = readCommand(command);
  const limits = words[0] === "matrix" ? ["--no-cache"] : [];
  const { status, stderr } = await quorateHere([...words, ...limits]);
  expect({ status, stderr }).toEqual({ status: 0, stderr: "" });
};

describe("docs/learn/course.md", () => {
  it("names every concept, and says which are missing", () => {
    const concepts = course.flatMap((chapter) => chapter.concepts);
    expect(concepts.filter(({ name }) => !page.includes(`\n| ${name} | `))).toEqual([]);
    expect(commands.length + page.split("not in the lab yet").length - 1).toBe(concepts.length + 2);
  });

  it("links to each lesson", () => {
    expect(page.match(/(?<=studio\/#lesson\/)[\w-]+/g)).toEqual(allLessons.map(({ id }) => id));
  });

  // `models` runs in course/minimum-models.slow.test.ts.
  const elsewhere = /^(lab|models)/;
  const lessons = course
    .flatMap((chapter) => chapter.concepts)
    .map((concept) => [commandOf(concept) ?? "lab", concept.violates] as const);
  // Several concepts may share a command.
  const distinct = [...new Map(lessons.map((one) => [one.join(), one])).values()];
  const here = distinct.filter(([command]) => !elsewhere.test(command));
  it.each(here)("the command %s gives the verdict that the page states", async (command, violates) =>
    command.startsWith("run") ? expectVerdict(command, violates) : expectSuccess(command),
  );
});
