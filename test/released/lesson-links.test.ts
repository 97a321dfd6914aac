import { describe, expect, it } from "vitest";
import { placeOf } from "../../src/course/lab/syllabus/lesson-links.ts";
import { lessons } from "../../src/course/lab/syllabus/lessons.ts";
import { showLesson } from "../../src/course/lab/syllabus/show-lesson.ts";
import { type LessonAddress, parseAddress } from "../../src/studio/page/address.ts";
import type { Lesson } from "../../src/tools/lesson-engine/index.ts";
import { stepIdsOf } from "../../src/tools/lesson-engine/step-ids.ts";
import * as lectures from "./0.4.0/payments.lesson.ts";
import { lesson as withTasks } from "./0.5.0/tasks.lesson.ts";
import { outcomeOf, solutionOf } from "./playground-outcome.ts";
import { releasedLines, releasesWith } from "./release.ts";

const linkIn = (line: string): string => line.split(" ")[0]!;
const addressIn = (line: string): LessonAddress => parseAddress(linkIn(line)) as LessonAddress;

/** A link with the part, scenario and bug of the step that it opens today. */
const stepAt = (link: string): string => {
  const address = addressIn(link);
  const { id, step } = placeOf(address.id, address.step);
  const lesson = lessons.find((one) => one.id === id)!;
  const facts = lesson.runs.flatMap(({ scenario = lesson.scenario, bug = "-", ...run }) =>
    run.steps.map(({ part }) => `${part} ${scenario.id} ${bug}`),
  );
  return `${link} ${step === "play" && lesson.playground ? `play ${lesson.scenario.id} -` : facts[stepIdsOf(lesson).indexOf(step!)]}`;
};

/** The game of placing linearization points includes a run that is not linearizable, which ABD can't produce. */
const withTodaysScenario = (line: string): string =>
  line.startsWith("#lesson/linearizability/9 ") ? line.replace("abd-one-writer", "majority-voting") : line;

/** The fork was a part of PBFT's last fix. In the lesson on blockchains, it is what goes wrong. */
const withTodaysPart = (line: string): string =>
  line.startsWith("#lesson/pbft/blockchain ") ? line.replace(" fix ", " break ") : line;

it.each(releasesWith("lesson-steps.txt"))(
  "the link to each step of %s opens a step with the same part, scenario and bug",
  (release) => {
    const steps = releasedLines(release, "lesson-steps.txt");
    expect(steps.map(linkIn).map(stepAt)).toEqual(steps.map(withTodaysScenario).map(withTodaysPart));
  },
);

const changedOutcomes = [
  // In 0.4.0, the careful bank accepted a payment whose amount was changed.
  ["~yxw open; violated, not violated; 00431d19", "~yxw open; not violated, not violated; d785cb9a"],
  // These runs are the same. Their narration tells each receipt once, so its recent lines reach back further.
  ["a447344d", "730d21e5"],
  ["68dadea7", "e57b30c3"],
  ["5bbce224", "a32013f8"],
] as const;

const withTodaysOutcome = (line: string): string =>
  changedOutcomes.reduce((text, [released, todays]) => text.replace(released, todays), line);

const ownLessons = Object.values(lectures) as readonly Lesson[];
const ownLinks = releasedLines("0.4.0", "payments-links.txt");

describe.each([
  ["0.4.0", "the course", lessons, releasedLines("0.4.0", "playground-links.txt")],
  ["0.4.0", "a lecturer", ownLessons, ownLinks],
  ["0.5.0", "the course", lessons, releasedLines("0.5.0", "playground-links.txt")],
  ["0.6.0", "the course", lessons, releasedLines("0.6.0", "playground-links.txt")],
] as const)("playground links of %s to the lessons of %s", (_release, _name, known, lines) => {
  it.each([...new Set(lines.map((line) => addressIn(line).id))])("the links to %s lead to the same runs", (id) => {
    const lessonOf = (line: string) => known.find((one) => one.id === placeOf(id, "play", addressIn(line).moves).id)!;
    const released = lines.filter((line) => addressIn(line).id === id);
    const outcomes = released.map((line) => `${linkIn(line)} ${outcomeOf(lessonOf(line), addressIn(line).moves!)}`);
    expect(outcomes).toEqual(released.map(withTodaysOutcome));
  });
});

it("the deeds of a lecturer's solutions make the moves that they made in 0.4.0", () => {
  const solutions = ownLessons.flatMap((lesson) =>
    (lesson.playground ? lesson.playground.goals : []).map(
      ({ id }) => `#lesson/${lesson.id}/play?${solutionOf(lesson, id)}`,
    ),
  );
  // A link to free play names no goal.
  expect(solutions).toEqual(ownLinks.map(linkIn).filter((link) => !link.includes("?~")));
});

it("a lecturer's lesson for 0.5.0 keeps its tasks, places and goal", () => {
  const shown = JSON.stringify(showLesson(withTasks, () => ""));
  for (const part of ["Tell the others.", "p1 would never have sent it anyway.", '"area":"Home"', '"goal":"disagree"'])
    expect(shown).toContain(part);
  expect(shown).toContain("This step needs another move. Ask p0.");
  expect(outcomeOf(withTasks, solutionOf(withTasks, "disagree"))).toMatch(/^reached/);
});
