import { clone, describe, type EventId, equal } from "../../../../model/index.ts";
import { isError } from "../../../../model/plain/realm.ts";
import type { End } from "../../../../service/replication/entry.ts";
import { chunksOfView, hashOf, initialStateOf, slicingOf } from "../../../../service/replication/state-machine.ts";
import { type AnyProperty, property } from "../../../../tools/checkers/index.ts";
import {
  type Applied,
  type CommandStep,
  type LogCursor,
  readEntry,
  resultOfQuery,
  startOfLog,
  takeCommandStep,
  takeEntryStep,
  type UnknownMachine,
} from "../log-steps.ts";

/** One version of the state machine, with a state. */
type Copy = readonly [machine: UnknownMachine, state: unknown];

const port = "replica.machine";
/**
 * After each command, the queries seen so far are run on both versions. This limits how many distinct ones are kept.
 */
const queriesMax = 32;

/** The answer of a call, or "throws". All errors count as the same outcome, since replicas do not store their text. */
const outcomeOf = (call: () => unknown): { readonly answer: unknown } | "throws" => {
  try {
    return { answer: clone(call()) };
  } catch {
    return "throws";
  }
};

const outcomeText = (outcome: ReturnType<typeof outcomeOf>): string =>
  outcome === "throws" ? outcome : `answers ${describe(outcome.answer)}`;

const differenceIn = (what: () => string, old: Copy, next: Copy, call: (copy: Copy) => unknown): string | undefined => {
  const before = outcomeOf(() => call(old));
  const after = outcomeOf(() => call(next));
  if (equal(before, after)) return undefined;
  return `for ${what()} the old version ${outcomeText(before)}, and the new one ${outcomeText(after)}`;
};

const stateDifference = (old: Copy, next: Copy, queries: readonly unknown[]): string | undefined => {
  for (const query of queries) {
    const ask = (copy: Copy): unknown => resultOfQuery(...copy, query);
    const difference = differenceIn(() => `the query ${describe(query)}`, old, next, ask);
    if (difference !== undefined) return difference;
  }
  if (hashOf(...old) === hashOf(...next)) return undefined;
  return `the old version has the state ${describe(old[1], 120)}, and the new one ${describe(next[1], 120)}, with another hash`;
};

interface Replay {
  readonly states: readonly [unknown, unknown];
  readonly queries: unknown[];
  readonly cursor: LogCursor;
  isBroken: boolean;
}

/** Applies one command to both versions, and describes a difference between them, if there is one. */
type Comparison = (old: Copy, next: Copy, step: CommandStep, queries: readonly unknown[]) => string | undefined;

const noteQueries = ({ queries }: Replay, asked: readonly unknown[]): void => {
  for (const query of asked)
    if (queries.length < queriesMax && !queries.some((known) => equal(known, query))) queries.push(query);
};

/** A property that replays the run's log on both versions. It replays each entry when the first replica applies it. */
const replaying = (
  about: Pick<AnyProperty, "id" | "name" | "text">,
  from: UnknownMachine,
  to: UnknownMachine,
  compare: Comparison,
): AnyProperty =>
  property<Replay>({
    ...about,
    kind: "safety",
    port,
    init: () => ({
      states: [initialStateOf(from), initialStateOf(to)],
      queries: [],
      cursor: startOfLog(),
      isBroken: false,
    }),
    on(s, { name, args, event }, report) {
      if (name === "query") noteQueries(s, args[1] as readonly unknown[]);
      if (name !== "applied" || s.isBroken) return;
      const copies: readonly [Copy, Copy] = [
        [from, s.states[0]],
        [to, s.states[1]],
      ];
      for (const step of readEntry(s.cursor, args as Applied)) {
        if (step.kind === "entry") {
          for (const copy of copies) takeEntryStep(...copy, step);
          continue;
        }
        report.premise();
        const difference = compare(...copies, step, s.queries);
        s.isBroken = difference !== undefined;
        if (difference !== undefined) return report.violated(difference, event);
      }
    },
  });

const sameEffect: Comparison = (old, next, step, queries) => {
  const what = (): string => `the command ${describe(step.command)}`;
  const answers = differenceIn(what, old, next, (copy) => takeCommandStep(...copy, step));
  if (answers !== undefined) return answers;
  const states = stateDifference(old, next, queries);
  return states && `after ${what()}, ${states}`;
};

/** Takes a snapshot with one version and restores it with the other. */
const restoredBy = (reader: UnknownMachine, [writer, state]: Copy): Copy => {
  const slicing = slicingOf(writer);
  let restored = initialStateOf(reader);
  for (const chunk of chunksOfView(slicing, slicing.view(state)))
    restored = slicingOf(reader).restore(restored, chunk, writer.version);
  return [reader, restored];
};

const sameAfterRestoring: Comparison = (old, next, step, queries) => {
  for (const copy of [old, next]) outcomeOf(() => takeCommandStep(...copy, step));
  let what = "the new version restores a snapshot of the old one";
  try {
    let difference = stateDifference(old, restoredBy(next[0], old), queries);
    if (difference === undefined && old[0].version === next[0].version) {
      what = "the old version restores a snapshot of the new one, which did not raise `version`";
      difference = stateDifference(restoredBy(old[0], next), next, queries);
    }
    return difference && `when ${what}, ${difference}`;
  } catch (error) {
    return `when ${what}, it throws: ${isError(error) ? error.message : describe(error)}`;
  }
};

/**
 * Checks that an entry has the same outcome at every replica. For the statistics, the property counts as checked when
 * both an old and a new replica have applied the entry.
 */
export const sameOutcomes = (): AnyProperty =>
  property<Map<number, { readonly end: End<unknown>; readonly isOld: boolean; readonly event: EventId }>>({
    id: "UPG3",
    name: "Old and new replicas agree",
    kind: "safety",
    port,
    text: "Replicas give the same answers to the commands of a log entry, before and after their upgrade.",
    init: () => new Map(),
    on(seen, { name, args, event, incarnation }, report) {
      const [index, , end] = args as Applied;
      if (name !== "applied" || end.kind !== "executed") return;
      const first = seen.get(index);
      const isOld = incarnation === 0;
      if (first === undefined) return void seen.set(index, { end, isOld, event });
      if (first.isOld !== isOld) report.premise();
      if (!equal(first.end, end))
        report.violated(`replicas give different answers to the commands of entry ${index}`, first.event, event);
    },
  });

/** The properties that let replicas of two versions run in one cluster. */
export const upgradeProperties = (from: UnknownMachine, to: UnknownMachine): readonly AnyProperty[] => [
  replaying(
    {
      id: "UPG1",
      name: "Old logs replay the same",
      text: "After each command of the log, both versions have the same answer, query results and state hash.",
    },
    from,
    to,
    sameEffect,
  ),
  replaying(
    {
      id: "UPG2",
      name: "Snapshots restore the same",
      text: "A version that accepts a snapshot of the other one restores the same query results and state hash from it.",
    },
    from,
    to,
    sameAfterRestoring,
  ),
  sameOutcomes(),
];
