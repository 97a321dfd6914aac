/*
 * How diagrams leave rows out: brief diagrams, counterexamples and the stories of programs. Each of them says what a row
 * is, which rows are of one sort, and which must stay.
 */

/** From this many rows of one sort on, all but the first are repetitions. */
const occurrencesMin = 4;
/** Fewer consecutive rows are not worth a note in their place. */
const stretchMin = 6;

export const countsOf = (keys: Iterable<string>): ReadonlyMap<string, number> => {
  const counts = new Map<string, number>();
  for (const key of keys) counts.set(key, (counts.get(key) ?? 0) + 1);
  return counts;
};

/** A row that repeats an earlier one: the `ordinal`-th of the `count` rows of its sort. */
export interface Repetition {
  readonly ordinal: number;
  readonly count: number;
}

export const repetitionsIn = <Row>(
  rows: readonly Row[],
  sortOf: (row: Row) => string,
): ReadonlyMap<Row, Repetition> => {
  const sorts = rows.map(sortOf);
  const counts = countsOf(sorts);
  const seen = new Map<string, number>();
  const repetitions = new Map<Row, Repetition>();
  for (const [at, sort] of sorts.entries()) {
    const ordinal = (seen.get(sort) ?? 0) + 1;
    const count = counts.get(sort)!;
    seen.set(sort, ordinal);
    if (ordinal > 1 && count >= occurrencesMin) repetitions.set(rows[at]!, { ordinal, count });
  }
  return repetitions;
};

/** The stretches of at least `lengthMin` consecutive folded rows. By default, those that are worth a note. */
export const longStretchesIn = <Row>(
  rows: readonly Row[],
  isFolded: (row: Row) => boolean,
  lengthMin: number = stretchMin,
): readonly Row[][] => {
  const stretches: Row[][] = [[]];
  for (const row of rows)
    if (isFolded(row)) stretches.at(-1)!.push(row);
    else stretches.push([]);
  return stretches.filter(({ length }) => length >= lengthMin);
};

/** A loop has at least this many turns. Fewer are likely to be the rounds or terms that a violation needs. */
const turnsMin = 8;

/** The rows of each loop: their sorts recur many times, and no rare row comes between them. */
export const loopsIn = <Row>(rows: readonly Row[], sortOf: (row: Row) => string): readonly (readonly Row[])[] => {
  const isFrequentIn = (some: readonly Row[]): ((row: Row) => boolean) => {
    const counts = countsOf(some.map(sortOf));
    return (row) => counts.get(sortOf(row))! >= turnsMin;
  };
  return longStretchesIn(rows, isFrequentIn(rows)).map((stretch) => stretch.filter(isFrequentIn(stretch)));
};

/** The kept rows, and as many others as there is room for: the heaviest, and of equal ones the latest. */
export const rowsThatFit = <Row>(
  rows: readonly Row[],
  kept: ReadonlySet<Row>,
  rowsMax: number,
  weightOf: (row: Row) => number = () => 0,
): ReadonlySet<Row> => {
  const others = rows.filter((row) => !kept.has(row)).reverse();
  others.sort((one, other) => weightOf(other) - weightOf(one));
  return new Set([...kept, ...others.slice(0, Math.max(0, rowsMax - kept.size))]);
};

/** The most frequent names with their counts, and how often the other names occur. */
export const tallyOf = (
  names: Iterable<string>,
  namedMax: number,
): { readonly named: readonly (readonly [string, number])[]; readonly others: number } => {
  const named = [...countsOf(names)].sort(([, one], [, other]) => other - one);
  return { others: named.splice(namedMax).reduce((sum, [, count]) => sum + count, 0), named };
};
