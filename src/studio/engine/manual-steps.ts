import { type Choices, describe, type EventId, type NodeId, type Trace } from "../../model/index.ts";
import {
  AgendaFullError,
  agendaOf,
  type Call,
  type Item,
  type PendingEvent,
  type Prepared,
  runWith,
} from "../../tools/simulator/index.ts";
import { LABEL_WIDTH, type LabelContext, messageText } from "../../tools/trace/index.ts";
import type { StepPath } from "./run-request.ts";

/** An alternative for the decision whether a message is lost or duplicated. */
export interface StepFate {
  readonly kind: "lose" | "duplicate";
  /** Place of the decision in the path. */
  readonly decision: number;
  readonly value: number;
}

/** Something that can happen next in a run whose order the user chooses. */
export interface NextStep {
  readonly text: string;
  /** Why it cannot come next; empty if it can. */
  readonly whyNot: string;
  /** The path of the run so far, followed by this step. */
  readonly path: readonly number[];
  /** The number of events in that run. */
  readonly taken: number;
  /** What else the network may do with its message. */
  readonly fates: readonly StepFate[];
}

/** Where a run has come to, and what can happen next. */
export interface NextSteps {
  /** Events so far. */
  readonly events: number;
  readonly steps: readonly NextStep[];
  readonly crashes: readonly NextStep[];
}

const textLengthMax = LABEL_WIDTH;

interface Decision {
  readonly name: string;
  readonly value: number;
  readonly alternatives: number;
}

/** A source of choices that asks a function for each choice, and records the choices in `made`. */
class ListedChoices implements Choices {
  readonly made: Decision[] = [];
  readonly #choose: (name: string, place: number) => number;

  constructor(choose: (name: string, place: number) => number) {
    this.#choose = choose;
  }

  below(name: string, _which: number, _count: number, alternatives: number): number {
    const value = Math.min(alternatives - 1, this.#choose(name, this.made.length));
    this.made.push({ name, value, alternatives });
    return value;
  }

  chance(name: string, which: number, count: number, probability: number): boolean {
    return probability > 0 && (probability >= 1 || this.below(name, which, count, 2) === 1);
  }

  forced(): number {
    return 0;
  }
}

const padded = (path: readonly number[], length: number): readonly number[] =>
  Array.from({ length }, (_, at) => path[at] ?? 0);

/** `propose("a")` */
export const callText = ({ request, args }: Call): string =>
  `${request}(${args.map((arg) => describe(arg, 20)).join(", ")})`;

const textOf = (item: Item, nameOf: (node: NodeId) => string, context: LabelContext = {}): string => {
  switch (item.kind) {
    case "message":
      return `${nameOf(item.to)} receives ${messageText(item.body, textLengthMax, context)} from ${nameOf(item.from)}`;
    case "timer":
      return `${nameOf(item.node)}: timeout ${item.box.name}`;
    case "call":
      return `a client at ${nameOf(item.running.node)} calls ${callText(item.running.script.calls[item.next]!)}`;
    case "notice":
      return `${nameOf(item.node)}: ${item.name} is on the disk`;
    case "sync":
      return `${nameOf(item.node)}: its write reaches the disk`;
    case "settle":
      return `${nameOf(item.node)} has no further input`;
    case "recover":
    case "leave":
      return `${nameOf(item.node)} ${item.kind}s`;
    case "begin":
    case "end":
      return `${item.fault.kind} ${item.kind}s`;
    case "heal":
      return "faults are over";
  }
};

/** A run up to the user's next choice. */
interface Walk {
  readonly trace: Trace;
  readonly made: readonly Decision[];
  /** The events that were taken, by their keys. */
  readonly taken: readonly string[];
  /** The events that are pending at the next choice; null if the run ended before that choice. */
  readonly atHand: readonly PendingEvent[] | null;
  /** For each message, the place in the path at which its loss or duplication was decided. */
  readonly decisions: ReadonlyMap<Item, number>;
}

/** Identifies an event across runs that differ in messages that were never delivered. */
const keyOf = (item: Item): string => (item.kind === "message" ? `message ${item.order}` : textOf(item, String));

const walk = (
  prepared: Prepared,
  steps: StepPath,
  choices: ListedChoices,
  stops: (possible: readonly Item[], taken: number, isChoice: boolean) => boolean,
): Walk => {
  const { model, dials } = prepared;
  const { made } = choices;
  const taken: string[] = [];
  const decisions = new Map<Item, number>();
  let atHand: readonly PendingEvent[] | null = null;
  const listen = (present: readonly PendingEvent[]): void => {
    const possible = present.flatMap(({ item, whyNot }) => (whyNot === "" ? [item] : []));
    // Even if only one message can arrive, the user may drop it.
    if (!stops(possible, taken.length, possible.length > 1 || possible.some((item) => decisions.has(item)))) return;
    atHand = present;
    throw new AgendaFullError("stops where the user chooses");
  };
  const agenda = agendaOf({ schedule: "ordered", choices, model, dials, listen });
  const push = agenda.push.bind(agenda);
  const pop = agenda.pop.bind(agenda);
  agenda.push = (time, item) => {
    const last = made.at(-1);
    const isDecided = item.kind === "message" && item.from !== item.to && last?.name === "loss" && last.value === 0;
    if (isDecided) decisions.set(item, made.length - 1);
    push(time, item);
  };
  agenda.pop = () => {
    const item = pop();
    if (item !== undefined) taken.push(keyOf(item));
    return item;
  };
  const { path, crashesMax, lossesMax } = steps;
  const { trace } = runWith(prepared, { kind: "path", path, crashesMax, lossesMax }, choices, { trace: true, agenda });
  return { trace: trace!, made, taken, atHand, decisions };
};

const walkPath = (prepared: Prepared, steps: StepPath): Walk => {
  const choices = new ListedChoices((_name, place) => steps.path[place] ?? 0);
  return walk(
    prepared,
    steps,
    choices,
    (_possible, taken, isChoice) => isChoice && choices.made.length >= steps.path.length && taken >= (steps.taken ?? 0),
  );
};

const fatesOf = ({ dials }: Prepared, decision: number | undefined): readonly StepFate[] => {
  const kinds = [
    ...(dials.loss > 0 ? (["lose"] as const) : []),
    ...(dials.duplication > 0 ? (["duplicate"] as const) : []),
  ];
  return decision === undefined ? [] : kinds.map((kind, at) => ({ kind, decision, value: at + 1 }));
};

/** Runs a path and continues to the next choice, whose alternatives it returns. Null if the run ends before that. */
export const nextStepsOf = (prepared: Prepared, chosen: StepPath): NextSteps | null => {
  const { processes } = prepared.setup;
  const nameOf = (node: NodeId): string => processes[node]!.name;
  const { trace, made, taken, atHand, decisions } = walkPath(prepared, chosen);
  if (atHand === null) return null;
  const possible = atHand.filter(({ whyNot }) => whyNot === "");
  const steps = atHand.map((one) => ({
    text: textOf(one.item, nameOf, trace.header),
    whyNot: one.whyNot,
    path: [...padded(chosen.path, made.length), ...(possible.length > 1 ? [possible.indexOf(one)] : [])],
    taken: taken.length + 1,
    fates: fatesOf(prepared, decisions.get(one.item)),
  }));
  const last = made.at(-1);
  const count = last?.name === "crash" && last.value === 0 ? last.alternatives - 1 : 0;
  const paths = Array.from({ length: count }, (_, at) => [...padded(chosen.path, made.length - 1), at + 1]);
  // Try each alternative, since only running it shows which process it crashes.
  const victims = paths.map(
    (path) => walkPath(prepared, { ...chosen, path }).trace.events.findLast(({ kind }) => kind === "crash")?.node,
  );
  const crashes = processes.map(({ name }, node) => ({
    text: `${name} crashes`,
    whyNot: victims.includes(node) ? "" : "The scenario does not allow this crash now.",
    path: paths[victims.indexOf(node)] ?? [],
    taken: taken.length,
    fates: [],
  }));
  return { events: trace.events.length, steps, crashes };
};

/**
 * The path on which a pending message is lost or duplicated instead. That decision was made when the message was sent,
 * and changing it renumbers all later choices. So the same events are chosen again, identified by their keys.
 */
export const pathWithFate = (prepared: Prepared, steps: StepPath, fate: StepFate): readonly number[] => {
  const { made, taken } = walkPath(prepared, steps);
  const others = made.flatMap(({ name, value }, at) =>
    name === "schedule" ? [] : [at === fate.decision ? fate.value : value],
  );
  let next = 0;
  const choices = new ListedChoices((name) => (name === "schedule" ? next : (others.shift() ?? 0)));
  const again = walk(prepared, steps, choices, (possible, count) => {
    next = possible.findIndex((item) => keyOf(item) === taken[count]);
    return next < 0;
  });
  return again.made.map(({ value }) => value);
};

/** The path that stops at the last choice before an event. */
export const pathBefore = (prepared: Prepared, steps: StepPath, event: EventId): StepPath => {
  const choices = new ListedChoices((_name, place) => steps.path[place] ?? 0);
  const places = [{ length: 0, taken: 0 }];
  walk(prepared, steps, choices, (_possible, taken, isChoice) => {
    if (isChoice) places.push({ length: choices.made.length, taken });
    return false;
  });
  const upTo = (at: number): StepPath => ({
    ...steps,
    path: padded(steps.path, places[at]!.length),
    taken: places[at]!.taken,
  });
  let low = 0;
  let high = places.length;
  while (high - low > 1) {
    const middle = (low + high) >>> 1;
    if (walkPath(prepared, upTo(middle)).trace.events.length <= event) low = middle;
    else high = middle;
  }
  return upTo(low);
};

const startupStepsMax = 200;
const isStartup = ({ kind }: Item): boolean => kind === "sync" || kind === "notice" || kind === "settle";

/** The path to the first choice. The writes that processes make when they start have reached their disks by then. */
export const firstPath = (prepared: Prepared): StepPath => {
  // These limits are generous, since the scenario's own limit on crashes still applies.
  const steps = { path: [], crashesMax: 9, lossesMax: 1_000 };
  let next = 0;
  const choices = new ListedChoices((name) => (name === "schedule" ? next : 0));
  const { made, taken } = walk(prepared, steps, choices, (possible, count) => {
    next = possible.findIndex(isStartup);
    return next < 0 || count >= startupStepsMax;
  });
  return taken.length === 0 ? steps : { ...steps, path: made.map(({ value }) => value), taken: taken.length };
};
