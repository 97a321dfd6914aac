import { abridged } from "../../../model/text/lists.ts";
import { grouped } from "../../../model/text/numbers.ts";
import { countsOf, type Occurrences, type Subject } from "../../simulator/occurrences/occurrences.ts";
import type { Findings } from "../audit/audit.ts";

const namesMax = 6;
const doubtsMax = 4;

const listed = (items: readonly string[]): string => abridged(items, namesMax);

/** The sentences about code that probably doesn't do what its author thinks. */
export const doubtsIn = (occurrences: Occurrences): readonly string[] =>
  countsOf(occurrences, "doubt").map(([sentence]) => sentence);

const neverLabels = {
  change: "Never changed",
  message: "Never received",
  handler: "Never ran",
  goal: "Never reached",
} as const;

const neverOf = (occurrences: Occurrences, subject: Subject): readonly string[] =>
  countsOf(occurrences, subject).flatMap(([name, times]) => (times === 0 ? name : []));

const tallyOf = (occurrences: Occurrences, subject: Subject): string =>
  listed(
    countsOf(occurrences, subject)
      .filter(([, times]) => times > 0)
      .toSorted(([one, a], [other, b]) => b - a || (one < other ? -1 : 1))
      .map(([name, times]) => `${name} ×${grouped(times)}`),
  ) || "nothing";

/** The sentences about code in doubt, and about what never occurred. */
const neverLines = (occurrences: Occurrences): readonly string[] => [
  ...doubtsIn(occurrences).slice(0, doubtsMax),
  ...Object.entries(neverLabels).flatMap(([subject, label]) => {
    const names = neverOf(occurrences, subject as Subject);
    return names.length === 0 ? [] : `${label}: ${listed(names)}.`;
  }),
];

/** What the top modules have handled and indicated, and where the requests went unless they went everywhere. */
const trafficLine = (occurrences: Occurrences): string => {
  const called = countsOf(occurrences, "caller").flatMap(([name, times]) => (times > 0 ? name : []));
  const isPartial = called.length > 0 && neverOf(occurrences, "caller").length > 0;
  const requests = isPartial ? `Requests only at ${listed(called)}. ` : "";
  const silent = neverOf(occurrences, "indication");
  const never = silent.length === 0 ? "" : `; never ${listed(silent)}`;
  return `${requests}Handled: ${tallyOf(occurrences, "input")}. Indicated: ${tallyOf(occurrences, "indication")}${never}.`;
};

/** A counterexample says more than these lines. An exhaustive search computes each step only once, so it has no counts. */
export const occurrenceLines = ({ verdicts, occurrences }: Findings, hasCounts: boolean): readonly string[] =>
  occurrences === undefined || verdicts.some(({ verdict }) => verdict === "violated")
    ? []
    : [...neverLines(occurrences), ...(hasCounts ? [trafficLine(occurrences)] : [])];

/** The same as JSON, without a limit. */
export const occurrencesJson = (occurrences: Occurrences, hasCounts: boolean): object => ({
  doubts: doubtsIn(occurrences),
  never: {
    changed: neverOf(occurrences, "change"),
    received: neverOf(occurrences, "message"),
    ran: neverOf(occurrences, "handler"),
    reached: neverOf(occurrences, "goal"),
  },
  ...(hasCounts && {
    requested: Object.fromEntries(countsOf(occurrences, "caller")),
    handled: Object.fromEntries(countsOf(occurrences, "input")),
    indicated: Object.fromEntries(countsOf(occurrences, "indication")),
  }),
});
