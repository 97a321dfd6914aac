import {
  type AnyScenario,
  type NumberedScene,
  type Prepared,
  prepare,
  type RunResult,
  runStory,
  type Scenario,
  type TellingRun,
  UsageError,
} from "../simulator/index.ts";
import { runSteps } from "../simulator/replay/scripted-run.ts";
import type { TimedExample } from "../simulator/scenario/timed-example.ts";
import { countedEvents, drawDiagram, sentenceOf } from "../trace/index.ts";
import { narratedPart } from "../trace/view/narration.ts";
import type { Drawing } from "./draw-violation.ts";
import { narrated } from "./examples/narrated.ts";
import { exampleTitle, runExample } from "./examples/run-example.ts";
import { propertyTitle } from "./text/property-title.ts";

/** Rows of a diagram that fit on a screen beside the captions. */
const rowsMax = 60;

/** The story of a scenario, with its diagram. */
export interface DrawnStory {
  readonly title: string;
  readonly scenes: readonly NumberedScene[];
  readonly diagram: string;
  /** Its parameters and system model, which may differ from those of the search. */
  readonly settings: string;
  /** The properties that it violates, each with the reason. */
  readonly violations: readonly string[];
  /** What the diagram leaves out, in words. */
  readonly omitted?: string;
}

/** The stories of a scenario. */
export const storiesOf = ({ tellingRun, moreTellingRuns = [] }: Scenario): readonly TellingRun[] =>
  tellingRun === undefined ? moreTellingRuns : [tellingRun, ...moreTellingRuns];

/** The story with a name. Throws a usage error if there is none. */
export const storyNamed = (scenario: Scenario, name: string): TellingRun => {
  const stories = storiesOf(scenario);
  const found = stories.find((story) => story.name === name);
  if (found !== undefined) return found;
  const names = stories.flatMap((story) => story.name ?? []);
  const known = names.length === 0 ? "no named one: use --story alone" : `these: ${names.join(", ")}`;
  throw new UsageError(`scenario ${scenario.id} has no telling run ${name}. It has ${known}.`);
};

const settingsOf = ({ parameters, model }: Prepared): string =>
  [
    Object.entries(parameters)
      .map(([name, value]) => `${name}=${value}`)
      .join(" "),
    `${model.network}, ${model.nodes}, ${model.timing}`,
  ]
    .filter((part) => part !== "")
    .join("; ");

const factsOf = (prepared: Prepared, { violations }: RunResult): Pick<DrawnStory, "settings" | "violations"> => ({
  settings: settingsOf(prepared),
  violations: violations.map(({ property, clause }) => {
    const { name, text = "" } = prepared.setup.properties.find(({ id }) => id === property) ?? {};
    return `${propertyTitle({ property, name, text })}: ${sentenceOf(clause)}`;
  }),
});

/** Runs and draws a story of a scenario, by default its first; undefined if it has none. */
export const tellStory = (
  scenario: Scenario,
  drawing: Drawing,
  code: string,
  name?: string,
): DrawnStory | undefined => {
  const story = name === undefined ? storiesOf(scenario)[0] : storyNamed(scenario, name);
  if (story === undefined) return undefined;
  const { title, scenes, trace } = runStory(scenario as unknown as AnyScenario, story, code);
  const prepared = prepare(scenario as unknown as AnyScenario, story.parameters, story.model);
  const script = { steps: story.scenes.flatMap(({ steps }) => steps), decisions: story.decisions ?? [] };
  const { result } = runSteps(prepared, script, false, { stopAtViolation: false });
  // The whole trace is drawn: a message that never arrives belongs to the story.
  const diagram = drawDiagram(trace, { ...drawing, rowsMax, rowsLast: rowsMax / 2 });
  return { title, scenes, diagram, ...factsOf(prepared, result) };
};

/** Runs and draws the timed example of a scenario, as the studio shows it. */
export const tellExample = (scenario: Scenario, example: TimedExample, drawing: Drawing, code: string): DrawnStory => {
  const run = runExample(scenario as unknown as AnyScenario, example, code);
  const whole = narrated(run.result.trace!, exampleTitle, run);
  const part = narratedPart(whole);
  let told = 0;
  const scenes = run.captions.map(({ text, last: lastEvent }) => {
    const first = told + 1;
    told = countedEvents(part.events.filter(({ id }) => id <= lastEvent));
    return { caption: text, rows: told < first ? null : { first, last: told } };
  });
  const omitted = whole.narration?.excerpt?.omitted;
  const diagram = drawDiagram(part, { ...drawing, rowsMax: part.events.length });
  return { title: exampleTitle, scenes, diagram, ...factsOf(run.prepared, run.result), ...(omitted && { omitted }) };
};
