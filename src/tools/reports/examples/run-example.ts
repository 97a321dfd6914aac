import { type Choices, type EventId, edited, seeded, type Trace, type TraceEvent } from "../../../model/index.ts";
import {
  type AfterStep,
  type AnyScenario,
  type Prepared,
  prepare,
  type RunResult,
  runWith,
  type Setup,
  withFaults,
} from "../../simulator/index.ts";
import type { MessageOnLink, Moment, TimedExample } from "../../simulator/scenario/timed-example.ts";
import { viewOf } from "../../trace/index.ts";
import { localText } from "../../trace/view/event-text.ts";
import type { Narration } from "../../trace/view/narration.ts";
import { beginningOf } from "../run-trace.ts";
import type { Excerpt } from "./excerpt.ts";

/**
 * The maximum number of events to simulate. An example shows only the beginning of a run, and this limit bounds the
 * wait for its first frame.
 */
const eventsMax = 4_000;
/** The delays of usual and of late messages, as indexes among the 1,024 quantiles of the delay. */
const quantiles = { usual: 400, late: 940 } as const;
const harmlessDraws: ReadonlySet<string> = new Set(["gst", "bound", "knob", "sync", "deaf for good"]);
const namedKinds: ReadonlySet<string> = new Set("call answer timer note deliver drop crash recover".split(" "));

/** The choices of a seed, but with equal delays and no random fault. */
const calmChoices = ({ seed = 1, lost = [], late = [], decisions = [] }: TimedExample, processes: number): Choices => {
  const base = seeded(seed);
  const has = (messages: readonly MessageOnLink[], link: number, count: number): boolean =>
    messages.some(([from, to, nth]) => from * processes + to === link && nth === count);
  const calm: Choices = {
    below(name, which, count, alternatives) {
      if (name === "delay") return quantiles[has(late, which, count) ? "late" : "usual"];
      return harmlessDraws.has(name) ? 0 : base.below(name, which, count, alternatives);
    },
    chance(name, which, count, probability) {
      if (name === "loss") return has(lost, which, count);
      // Only the workload's draws, whose names have a slash, stay random.
      return probability >= 1 || (name.includes("/") && base.chance(name, which, count, probability));
    },
    forced: () => 0,
  };
  return edited(calm, decisions);
};

const withCalls = (prepared: Prepared, { calls }: TimedExample): Prepared => {
  const { swarm: _swarm, ...setup } = prepared.setup;
  if (calls === undefined) return { ...prepared, setup };
  const workload: Setup["workload"] = (draw) => {
    // Only the scenario's own workload knows which indications complete a request.
    const usual = setup.workload(draw).flatMap((script) => script.calls);
    return calls.map(([afterMs, process, request, ...args]) => ({
      node: setup.processes.findIndex(({ name }) => name === process),
      calls: [{ ...usual.find((call) => call.request === request), request, args, afterMs }],
      resumes: true,
    }));
  };
  return { ...prepared, setup: { ...setup, workload } };
};

/**
 * The time at which `moment` first occurs after an event. Throws if it never does, since the caption would then be
 * false.
 */
const timeOf = (trace: Trace, moment: Moment, after: EventId): number => {
  if (typeof moment === "number") return moment;
  const view = viewOf(trace);
  const isIt = (event: TraceEvent): boolean =>
    event.id > after &&
    namedKinds.has(event.kind) &&
    `${view.nameOf(event.node ?? -1)} ${localText(event, view)}`.startsWith(moment);
  const found = trace.events.find(isIt);
  if (found === undefined) throw new Error(`The example of ${trace.header.scenario} lacks the event "${moment}".`);
  return found.at;
};

const captionsOf = (trace: Trace, { parts }: TimedExample, first: EventId): Narration["captions"] => {
  let last = first - 1;
  return parts.map(([until, text]) => {
    const ms = timeOf(trace, until, last);
    last = trace.events.findLast(({ at }) => at <= ms)?.id ?? last;
    return { text, last };
  });
};

/** A timed example that has run. */
export interface ExampleResult {
  readonly prepared: Prepared;
  readonly result: RunResult;
  readonly captions: Narration["captions"];
  readonly excerpt: Excerpt;
  /** Repeats the run and listens to its steps. */
  readonly listen: (afterStep: AfterStep) => void;
}

/** Runs an example, and cuts the run after its last caption. `watch` may add observers to the scenario. */
export const runExample = (
  scenario: AnyScenario,
  example: TimedExample,
  code: string,
  watch = (prepared: Prepared): Prepared => prepared,
): ExampleResult => {
  const { set = {}, model, seed = 1, faults = [], from = 0 } = example;
  const prepared = withCalls(withFaults(prepare(scenario, set, model), faults), example);
  const run = (one: Prepared, options: object): RunResult =>
    runWith(one, { kind: "seed", seed, edits: [] }, calmChoices(example, one.setup.processes.length), {
      stopAtViolation: false,
      eventsMax,
      ...options,
    });
  const whole = run(watch(prepared), { trace: true, code });
  const fromMs = timeOf(whole.trace!, from, -1);
  const first = whole.trace!.events.find(({ at }) => at >= fromMs)?.id ?? 0;
  const captions = captionsOf(whole.trace!, example, first);
  const result = beginningOf(whole, captions.at(-1)!.last + 1);
  return {
    prepared,
    result,
    listen: (afterStep) => void run(prepared, { afterStep, eventsMax: result.events }),
    captions,
    excerpt: { ...example, first },
  };
};

/** The heading above the captions. */
export const exampleTitle = "What this run shows";
