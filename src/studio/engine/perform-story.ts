import { timedExamples } from "../../course/lab/examples/all-examples.ts";
import { narrated } from "../../tools/reports/examples/narrated.ts";
import { exampleTitle, runExample } from "../../tools/reports/examples/run-example.ts";
import { traceOf } from "../../tools/reports/run-trace.ts";
import { storiesOf } from "../../tools/reports/story.ts";
import { type AnyScenario, prepare, runStory, type Scenario, type StoryResult } from "../../tools/simulator/index.ts";
import { runSteps } from "../../tools/simulator/replay/scripted-run.ts";
import type { TimedExample } from "../../tools/simulator/scenario/timed-example.ts";
import { countedAs } from "../../tools/trace/index.ts";
import { hashText, observed, type PerformedRun } from "./perform-run.ts";
import { recordedRun } from "./recorded-run.ts";
import { plainRequest } from "./run-request.ts";
import { verdictsOf } from "./run-verdicts.ts";

/** The diagram of a longer story leaves out the messages that play no part in it. */
const messagesDrawnMax = 20;

/** A caption lasts until the event before the first row of the next one. */
const captionsOf = ({ scenes, trace: { events } }: StoryResult): NonNullable<PerformedRun["captions"]> => {
  const counted = events.filter((event) => countedAs(event) !== undefined);
  let told = 0;
  return scenes.map(({ caption, rows }) => {
    told = rows?.last ?? told;
    return { text: caption, last: (counted[told]?.id ?? events.length) - 1 };
  });
};

/** Runs a timed example for the page. */
export const performExample = (scenario: AnyScenario, example: TimedExample, code: string): PerformedRun => {
  let observer: ReturnType<typeof observed> | undefined;
  const { prepared, result, ...told } = runExample(scenario, example, code, (one) => {
    observer = observed(one);
    return observer.watched;
  });
  const recorded = recordedRun(traceOf(prepared, result), exampleTitle);
  return {
    ...recorded,
    ...observer?.seen,
    ...told,
    trace: narrated(recorded.trace, scenario.title, told),
    summary: {
      ...recorded.summary,
      origin: "story",
      request: { ...plainRequest(scenario.id), set: example.set ?? {}, model: prepared.model },
      hash: hashText(result.hash),
      verdicts: verdictsOf(prepared, result, "A scripted run is only an example."),
    },
    isTimed: true,
  };
};

/** Runs one of the examples of a scenario: its stories, and then its timed example. */
export const performStory = (scenario: AnyScenario, number: number, code: string): PerformedRun => {
  const stories = storiesOf(scenario as unknown as Scenario);
  const example = number === stories.length ? timedExamples[scenario.id] : undefined;
  if (example !== undefined) return performExample(scenario, example, code);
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
  return { ...run, trace: narrated(run.trace, title, run) };
};
