import type { EventId, Trace, TraceEvent } from "../../model/index.ts";
import { thrownId } from "../../tools/checkers/properties/thrown-id.ts";
import { type MessageFate, type Prepared, runOnce, sliceOf } from "../../tools/simulator/index.ts";
import { isScheduleEdit } from "../../tools/simulator/pinned/pinned-schedule.ts";
import { withoutUnfairVerdicts } from "../../tools/simulator/scenario/fairness.ts";
import { countedAs, viewOf } from "../../tools/trace/index.ts";
import { eventSentence } from "./event-details.ts";
import type { MessageControl } from "./message-control.ts";
import type { PerformedRun } from "./perform-run.ts";
import { type RunRequest, sourceOf, withEdit } from "./run-request.ts";

/** A run without the violation that differs in one decision. */
export interface NearestPassing {
  readonly request: RunRequest;
  /** What is different: `the message from p2 to p0 arrives at once`. */
  readonly difference: string;
}

interface Candidate {
  /** Absent if the difference can only be found by comparing the traces. */
  readonly difference?: string;
  readonly request: RunRequest;
}

const microsecondsPerMs = 1_000;

const without = <T>(items: readonly T[], at: number): readonly T[] => items.filter((_, other) => other !== at);

/** The same decisions with the correct code. */
const withoutBug = ({ bug, ...request }: RunRequest): readonly Candidate[] =>
  bug === undefined ? [] : [{ difference: "the code does not have the known bug", request }];

/** The same decisions with one switch of the scenario back at its default. */
const withoutOneSwitch = (request: RunRequest): readonly Candidate[] =>
  Object.entries(request.set).flatMap(([name, value], at, all) =>
    typeof value === "boolean"
      ? [
          {
            difference: `the parameter ${name} is ${value ? "off" : "on"}`,
            request: { ...request, set: Object.fromEntries(without(all, at)) },
          },
        ]
      : [],
  );

/** The run without one of the faults or changes that were put into it. */
const withoutOneChange = (request: RunRequest): readonly Candidate[] => [
  ...request.faults.map((fault, at) => ({
    difference: `there is no ${fault.kind} at ${fault.at} ms`,
    request: { ...request, faults: without(request.faults, at) },
  })),
  ...request.edits.map((edit, at) => ({
    ...(isScheduleEdit(edit) ? {} : { difference: `the random choice “${edit.name}” has another outcome` }),
    request: { ...request, edits: without(request.edits, at) },
  })),
];

/** The run in which one message arrives as early as it can. The messages just before the violation come first. */
const withOneMessageEarly = (
  request: RunRequest,
  { trace }: PerformedRun,
  messages: MessageControl,
): readonly Candidate[] => {
  const { events = [], kind: violated = "safety" } = trace.header.violation ?? {};
  const slice = sliceOf(trace, events, violated);
  const nameOf = (node: number): string => trace.header.nodes[node]?.name ?? String(node);
  const early = ({ id }: TraceEvent): Candidate | null => {
    const limits = messages.limits(id as EventId);
    if (limits === null) return null;
    const { from, to, earliestMs, sentAtMs } = limits;
    const fate: MessageFate = { kind: "arrives", afterUs: Math.ceil((earliestMs - sentAtMs) * microsecondsPerMs) };
    const edit = messages.edit(id, fate);
    return {
      difference: `a message from ${nameOf(from)} to ${nameOf(to)} arrives at once`,
      request: { ...request, edits: withEdit(request.edits, edit) },
    };
  };
  return trace.events
    .filter(({ id, kind }) => slice.has(id) && (kind === "deliver" || kind === "drop" || kind === "send"))
    .toReversed()
    .flatMap((event) => early(event) ?? []);
};

/** For each choice, the run that takes the first alternative from that choice on. The latest choices come first. */
const withOneOtherStep = ({ steps, ...request }: RunRequest): readonly Candidate[] =>
  (steps?.path ?? [])
    .map((_, at) => ({
      request: { ...request, steps: { ...steps!, path: steps!.path.slice(0, at) } },
    }))
    .toReversed();

const sentencesOf = (trace: Trace): readonly string[] => {
  const view = viewOf(trace);
  return trace.events
    .filter((event) => countedAs(event) !== undefined)
    .map((event) => `“${eventSentence(event, view)}”`);
};

const firstDifference = (failing: Trace, passing: Trace): string => {
  const before = sentencesOf(failing);
  const now = sentencesOf(passing);
  const at = before.findIndex((text, place) => text !== now[place]);
  return at < 0 ? "a random choice has another outcome" : `${now[at] ?? "nothing"} happens instead of ${before[at]}`;
};

/** Looks for a run that differs in one decision and violates nothing; null if none was found in time. */
export const nearestPassing = async (
  prepare: (request: RunRequest) => Promise<Prepared>,
  run: PerformedRun,
  isOver: () => boolean,
): Promise<NearestPassing | null> => {
  const { messages, summary } = run;
  const { request } = summary;
  if (request === null) return null;
  const candidates = [
    ...withoutBug(request),
    ...withoutOneSwitch(request),
    ...(messages === null ? [] : withOneMessageEarly(request, run, messages)),
    ...withoutOneChange(request),
    ...withOneOtherStep(request),
  ];
  for (const { request: changed, difference } of candidates) {
    if (isOver()) return null;
    const prepared = await prepare(changed).catch(() => null);
    // Resetting a switch may conflict with the other parameters, or may remove the property itself.
    if (prepared === null || ![thrownId, ...prepared.setup.properties.map(({ id }) => id)].includes(summary.violated!))
      continue;
    const { violations, ended, overdue, judged, trace } = withoutUnfairVerdicts(
      prepared,
      changed.edits,
      runOnce(prepared, sourceOf(changed), { trace: difference === undefined }),
    );
    const isDecided =
      overdue.every(({ property }) => property !== summary.violated) &&
      (judged || run.trace.header.violation?.kind === "safety");
    if (violations.length === 0 && isDecided && ended !== "budget")
      return {
        request: { ...changed, violates: summary.violated },
        difference: difference ?? firstDifference(run.trace, trace!),
      };
  }
  return null;
};
