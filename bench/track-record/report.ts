import { figure, markdownTable } from "../support/measurement.ts";
import { type Bug, runsMax } from "./bugs.ts";

/** A search that has found its bug. */
export interface Find {
  readonly runs: number;
  readonly cpuSeconds: number;
}

export interface Row {
  readonly bug: Bug;
  readonly searches: number;
  readonly finds: readonly Find[];
}

const geometricMean = (values: readonly number[]): number =>
  Math.exp(values.reduce((sum, value) => sum + Math.log(value), 0) / values.length);

/** A search that misses its bug counts with all its runs. */
const runsOf = ({ searches, finds }: Row): number =>
  geometricMean(Array.from({ length: searches }, (_, at) => finds[at]?.runs ?? runsMax));

const figuresOf = (row: Row): readonly [found: string, runs: string, cpuSeconds: string] => {
  const found = `${row.finds.length} of ${row.searches}`;
  if (row.finds.length === 0) return [found, `over ${runsMax}`, "–"];
  return [found, figure(runsOf(row)), geometricMean(row.finds.map(({ cpuSeconds }) => cpuSeconds)).toFixed(1)];
};

export const rowText = (row: Row): string => {
  const [found, runs, cpuSeconds] = figuresOf(row);
  return `found in ${found}, ${runs} runs, ${cpuSeconds} CPU s`;
};

export const meanText = (rows: readonly Row[]): string => {
  const meanOf = (some: readonly Row[]): string => figure(geometricMean(some.map(runsOf)));
  const all = `The geometric mean is ${meanOf(rows)} runs to a bug`;
  const usual = rows.filter(({ bug }) => bug.faults === undefined);
  return usual.length === 0
    ? `${all}.`
    : `${all}, and ${meanOf(usual)} for the ${usual.length} with the default faults.`;
};

/** The cells of a bug's row that no measurement changes. */
export const factsOf = (bug: Bug): readonly string[] => [
  // GitHub redirects to a pull request of that number.
  `[${bug.package} ${bug.affected}](https://github.com/${bug.report.replace("#", "/issues/")})`,
  bug.faults === undefined ? bug.summary : `${bug.summary} Faults: \`${bug.faults}\`.`,
  bug.confirmedBy,
  bug.isInCurrent ? `**still in ${bug.current}**` : `not in ${bug.current}`,
];

const tableOf = (rows: readonly Row[]): string =>
  markdownTable([
    ["report", "bug", "confirmed by", "current version", "searches that find it", "runs", "CPU seconds"],
    ["---", "---", "---", "---", "---:", "---:", "---:"],
    ...rows.map((row) => [...factsOf(row.bug), ...figuresOf(row)]),
  ]);

export const resultsHeading = "## Results";
export const missesHeading = "### Missed";

/** The end of the page. `origin` names the command, the commit and the machine. */
export const resultsMarkdown = (rows: readonly Row[], origin: string): string => {
  const found = rows.filter(({ bug }) => bug.isFound);
  const missed = rows.filter(({ bug }) => !bug.isFound);
  const inCurrent = found.filter(({ bug }) => bug.isInCurrent);
  const paragraphs = [
    resultsHeading,
    `The first search finds ${found.length} of ${rows.length} bugs, and ${inCurrent.length} of these are still in the current version.\n${meanText(rows)}`,
    origin,
    "### Found",
    tableOf(found),
    missesHeading,
    "The first search misses these bugs. With a larger budget of faults, the same systems show them.",
    tableOf(missed),
  ];
  return `${paragraphs.join("\n\n")}\n`;
};
