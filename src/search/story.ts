import {
  type AnyScenario,
  type NumberedScene,
  runStory,
  type Scenario,
  type TellingRun,
  UsageError,
} from "../simulate/index.ts";
import { drawDiagram } from "../trace/index.ts";
import type { Drawing } from "./draw-violation.ts";

/** Rows of a diagram that fit on a screen beside the captions. */
const rowsMax = 60;

/** The telling run of a scenario with its diagram. */
export interface Story {
  readonly title: string;
  readonly scenes: readonly NumberedScene[];
  readonly diagram: string;
}

/** The telling runs of a scenario. */
export const storiesOf = ({ tellingRun, moreTellingRuns = [] }: Scenario): readonly TellingRun[] =>
  tellingRun === undefined ? moreTellingRuns : [tellingRun, ...moreTellingRuns];

/** The telling run with a name. Throws a usage error if there is none. */
export const storyNamed = (scenario: Scenario, name: string): TellingRun => {
  const stories = storiesOf(scenario);
  const found = stories.find((story) => story.name === name);
  if (found !== undefined) return found;
  const names = stories.flatMap((story) => story.name ?? []);
  const known = names.length === 0 ? "no named one: use --story alone" : `these: ${names.join(", ")}`;
  throw new UsageError(`scenario ${scenario.id} has no telling run ${name}. It has ${known}.`);
};

/** Runs and draws a telling run of a scenario, the first if no name is given; undefined if it has none. */
export const tellStory = (scenario: Scenario, drawing: Drawing, code: string, name?: string): Story | undefined => {
  const story = name === undefined ? storiesOf(scenario)[0] : storyNamed(scenario, name);
  if (story === undefined) return undefined;
  const { title, scenes, trace } = runStory(scenario as unknown as AnyScenario, story, code);
  // The whole trace is drawn: a message that never arrives belongs to the story.
  return { title, scenes, diagram: drawDiagram(trace, { ...drawing, rowsMax, rowsLast: rowsMax / 2 }) };
};
