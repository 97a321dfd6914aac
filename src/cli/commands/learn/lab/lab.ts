import type { Command } from "commander";
import { findScenario, scenarios } from "../../../../course/lab/index.ts";
import type { Concept } from "../../../../course/lab/syllabus/index.ts";
import { lessons } from "../../../../course/lab/syllabus/lessons.ts";
import { type Found, findInCourse } from "../../../../course/search/find-in-course.ts";
import { quoteBack } from "../../../../model/text/nearest.ts";
import { usage } from "../../../../tools/errors/cli-error.ts";
import type { Lesson } from "../../../../tools/lesson-engine/index.ts";
import type { Settings } from "../../../../tools/reports/reference-models.ts";
import type { ScenarioReference } from "../../../../tools/searches/search-task.ts";
import type { AnyScenario, Scenario } from "../../../../tools/simulator/index.ts";
import { describeScenario, type ScenarioDescription } from "../../../../tools/workers/tasks/scenario-description.ts";
import { type Finish, stepOption } from "../../../options/common-options.ts";
import { scenarioArgument } from "../../../options/scenario-argument.ts";
import { describeReference } from "../../../search/describe-reference.ts";
import { print, printJson, terminalOf } from "../../../terminal/terminal.ts";
import { rangeOf } from "./parameter-range.ts";
import { courseText, definitionsText, foundText } from "./scenario-list.ts";
import { scenarioText } from "./scenario-text.ts";

/** Options of `quorate lab`. */
export interface LabFlags {
  readonly json?: boolean;
  readonly stepSeconds?: number;
}

const describeAll = (all: readonly AnyScenario[]): readonly ScenarioDescription[] =>
  (all as unknown as readonly Scenario[]).map((scenario) => describeScenario({ scenario, replayId: scenario.id }));

const scenarioJson = (scenario: ScenarioDescription): object => {
  const { id, title, model, alsoModels, properties, notClaimed, parameters, dials } = scenario;
  return {
    id,
    title,
    model,
    ...(alsoModels.length === 0 ? {} : { alsoModels }),
    properties,
    ...(notClaimed.length === 0 ? {} : { notClaimed }),
    parameters: Object.fromEntries(
      Object.entries({ ...parameters, ...dials }).map(([name, definition]) => [
        name,
        { type: definition.type, text: definition.text, range: rangeOf(definition), default: definition.default },
      ]),
    ),
  };
};

const lessonJson = ({ id, number, title, problem, keywords, scenario }: Lesson): object => ({
  id,
  number,
  title,
  problem,
  keywords,
  scenario: scenario.id,
});

const conceptJson = ({ name, text, command }: Concept): object => ({ name, text, command: command ?? null });

/** All lists but `lessons` and `scenarios` are empty unless the command searched for words. */
const printAsJson = (
  some: readonly Lesson[],
  described: readonly ScenarioDescription[],
  { definitions = [], steps = [], concepts = [], unknownWords = [] }: Partial<Found> = {},
): void =>
  printJson({
    lessons: some.map(lessonJson),
    scenarios: described.map(scenarioJson),
    concepts: concepts.map(conceptJson),
    unknownWords,
    definitions: definitions.map(({ title, definition }) => ({ term: title, definition })),
    steps: steps.map(({ lesson, id, title, caption }) => ({ lesson: lesson.id, step: id, title, caption })),
  });

const noSettings: Settings = {};

const showAll = (json: boolean): void => {
  const { paint, width } = terminalOf();
  if (json) printAsJson(lessons, describeAll(scenarios));
  else print(courseText(paint, width));
};

const showOne = async (
  reference: ScenarioReference,
  { json, stepSeconds }: LabFlags,
  definitions: Found["definitions"] = [],
): Promise<void> => {
  const { paint, width } = terminalOf();
  const description = await describeReference(reference, noSettings, stepSeconds);
  const own = lessons.filter(({ scenario }) => scenario.id === description.id);
  if (json === true) return printAsJson(own, [description], { definitions });
  if (definitions.length > 0) print(`${definitionsText(definitions, paint, width)}\n\n`);
  print(scenarioText(description, paint, width));
};

/** Shows the scenario that the words name, or lists the candidates. */
const showMeant = async (words: string, flags: LabFlags): Promise<void> => {
  const { paint, width } = terminalOf();
  const results = findInCourse(words);
  const { scenarios: found, definitions, steps, concepts, unknownWords } = results;
  const taught = results.lessons.length + steps.length;
  const [first] = found as unknown as readonly Scenario[];
  if (
    first === undefined &&
    taught + definitions.length === 0 &&
    concepts.every(({ command }) => command === undefined)
  ) {
    const [missing] = concepts;
    const cause =
      missing === undefined ? `there is no scenario about ${quoteBack(words)}` : `${missing.name}: not in the lab yet`;
    throw usage(`${cause}. \`quorate lab\` lists all ${scenarios.length} scenarios.`);
  }
  if (first !== undefined && found.length === 1 && taught + concepts.length + unknownWords.length === 0)
    return showOne({ kind: "id", id: first.id }, flags, definitions);
  if (flags.json === true) printAsJson(results.lessons, describeAll(found), results);
  else print(foundText(results, paint, width));
};

const lab = async (text: string | undefined, flags: LabFlags): Promise<number> => {
  if (text === undefined) showAll(flags.json === true);
  else {
    const reference = scenarioArgument(text);
    const isKnown = reference.kind === "file" || findScenario(reference.id) !== undefined;
    await (isKnown ? showOne(reference, flags) : showMeant(text, flags));
  }
  return 0;
};

export const declareLab = (command: Command, finish: Finish): void => {
  command
    .description(
      "Lists the lessons and the scenarios in the order of a course. With an id, describes that scenario. With a few words, searches both and the glossary, and lists the best matches first.",
    )
    .argument("[ID|WORDS|FILE.ts...]", 'id of a scenario, words such as "two generals", or a file that exports one')
    .addOption(stepOption())
    .option("--json", "print JSON")
    .action(async (words: string[], flags) =>
      finish(await lab(words.length === 0 ? undefined : words.join(" "), flags)),
    );
};
