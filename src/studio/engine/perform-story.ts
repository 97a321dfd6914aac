import {
  type AnyScenario,
  prepare,
  runStory,
  type Scenario,
  type StoryResult,
  type TellingRun,
} from "../../simulate/index.ts";
import { runSteps } from "../../simulate/replay/scripted-run.ts";
import { countedAs } from "../../trace/index.ts";
import { performExample } from "./examples/perform-example.ts";
import { staleReadExample } from "./examples/stale-read.ts";
import type { TimedExample } from "./examples/timed-example.ts";
import { narrated } from "./narrated.ts";
import { hashText, observed, type PerformedRun } from "./perform-run.ts";
import { recordedRun } from "./recorded-run.ts";
import { plainRequest } from "./run-request.ts";
import { traceOf, verdictsOf } from "./run-verdicts.ts";

/** The diagram of a longer story leaves out the messages that play no part in it. */
const messagesDrawnMax = 20;

/** The telling runs of a scenario. */
export const storiesOf = (scenario: AnyScenario): readonly TellingRun[] => {
  const { tellingRun, moreTellingRuns = [] } = scenario as unknown as Scenario;
  return tellingRun === undefined ? moreTellingRuns : [tellingRun, ...moreTellingRuns];
};

/** A caption lasts until the event before the first row of the next one. */
const captionsOf = ({ scenes, trace: { events } }: StoryResult): NonNullable<PerformedRun["captions"]> => {
  const counted = events.filter((event) => countedAs(event) !== undefined);
  let told = 0;
  return scenes.map(({ caption, rows }) => {
    told = rows?.last ?? told;
    return { text: caption, last: (counted[told]?.id ?? events.length) - 1 };
  });
};

/** A scenario of the lab may have a timed example after its stories. It is loaded with the lab. */
export const timedExample: unique symbol = Symbol("timed example");

/** The key is a symbol, because `prepare` warns of unknown fields. */
export type StudioScenario = AnyScenario & { readonly [timedExample]?: TimedExample };

export const timedExampleOf = (scenario: StudioScenario): TimedExample | undefined =>
  scenario.id === "consensus/raft-stale-read" ? staleReadExample : scenario[timedExample];

/** Runs one of the examples of a scenario. */
export const performStory = (scenario: StudioScenario, number: number, code: string): PerformedRun => {
  const stories = storiesOf(scenario);
  const example = number === stories.length ? timedExampleOf(scenario) : undefined;
  if (example !== undefined) return narrated(performExample(scenario, example, code), scenario.title);
  const story = stories[number];
  if (story === undefined) throw new Error(`${scenario.id} has no such telling run.`);
  const { title, parameters = {}, model, scenes, decisions = [] } = story;
  const prepared = prepare(scenario, parameters, model);
  const script = { steps: scenes.flatMap(({ steps }) => steps), decisions };
  const { watched, seen } = observed(prepared);
  const { result } = runSteps(watched, script, false, { trace: true, code, stopAtViolation: false });
  const recorded = recordedRun(traceOf(prepared, result), title);
  const sends = recorded.trace.events.filter(({ kind }) => kind === "send");
  const run: PerformedRun = {
    ...recorded,
    ...seen,
    summary: {
      ...recorded.summary,
      origin: "story",
      request: { ...plainRequest(scenario.id), set: parameters, model: prepared.model },
      hash: hashText(result.hash),
      verdicts: verdictsOf(prepared, result, "A scripted run is only an example."),
    },
    isTimed: false,
    listen: (afterStep) => void runSteps(prepared, script, false, { afterStep, stopAtViolation: false }),
    captions: captionsOf(runStory(scenario, story, code)),
    ...(sends.length > messagesDrawnMax && { excerpt: { first: 0, hidesUndelivered: true } }),
  };
  return narrated(run, title);
};
