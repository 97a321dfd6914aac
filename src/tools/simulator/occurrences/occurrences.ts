/**
 * What a search counts, so that its verdict can show what happened:
 *
 * - `handler`, `message` (by kind) and `goal`: of the whole stack;
 * - `input` and `indication`: of the top modules;
 * - `caller`: the requests at a process;
 * - `state`: an invariant's module has changed its state, and `change`: a field of that state has changed;
 * - `doubt`: a sentence about code that probably doesn't do what its author thinks.
 */
export type Subject = "handler" | "message" | "goal" | "input" | "indication" | "caller" | "state" | "change" | "doubt";

type Key = `${Subject} ${string}`;

/** Counts by subject and name. What could occur, but never did, has the count 0. */
export type Occurrences = readonly (readonly [Key, number])[];

/** The same, while they are collected. */
export type Counts = Map<Key, number>;

/** A protocol may put data where its messages have their kind. */
const namesMax = 2_000;

export const count = (counts: Counts, key: Key, times: number): void => {
  const before = counts.get(key);
  if (before !== undefined || times === 0 || counts.size < namesMax) counts.set(key, (before ?? 0) + times);
};

export const addTo = (counts: Counts, more: Occurrences | undefined): Counts => {
  for (const [key, times] of more ?? []) count(counts, key, times);
  return counts;
};

export const sumOf = (all: readonly (Occurrences | undefined)[]): Occurrences => [
  ...all.reduce<Counts>(addTo, new Map()),
];

/** The names of one subject, with their counts. */
export const countsOf = (occurrences: Occurrences, subject: Subject): readonly (readonly [string, number])[] =>
  occurrences.flatMap(([key, times]) =>
    key.startsWith(`${subject} `) ? [[key.slice(subject.length + 1), times] as const] : [],
  );

export const changeKey = (field: string, property: string): `change ${string}` =>
  `change ${field} (read by ${property})`;
