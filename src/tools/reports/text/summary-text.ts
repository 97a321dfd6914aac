// What happened in runs of programs, in a few sentences. They state facts, and leave their meaning to the reader.
import { abridged } from "../../../model/text/lists.ts";
import { grouped } from "../../../model/text/numbers.ts";
import { type BoxSummary, type CallOutcome, type CallTally, isOther } from "../../simulator/campaign/box-summary.ts";

const itemsShownMax = 4;
/** The order in which a line lists the outcomes. */
const kinds: readonly CallOutcome["kind"][] = ["status", "value", "error"];

/** A sentence for each heading with a remark that no run has refuted. */
export const remarkTexts = ({ remarks }: BoxSummary): readonly string[] => {
  const standing = remarks.filter(({ item }) => item !== null);
  return [...new Set(standing.map(({ heading }) => heading))].map((heading) => {
    const items = standing.flatMap((remark) => (remark.heading === heading && remark.item ? remark.item : []));
    return items.length === 0 ? `${heading}.` : `${heading}: ${abridged(items, itemsShownMax)}`;
  });
};

/** What several outcomes may begin with: `status `, or an error's `fetch failed: `. */
const headOf = (outcome: CallOutcome): string => {
  const { kind, text } = outcome;
  if (kind === "value" || isOther(outcome)) return text;
  return kind === "status" ? "status " : (/^.*?: /.exec(text)?.[0] ?? text);
};

/** Outcomes with the same beginning state it once: `status 200 ×8 / 503 ×2`. */
const callText = ({ name, outcomes }: CallTally): string => {
  const rankOf = (outcome: CallOutcome): number => 2 * kinds.indexOf(outcome.kind) + Number(isOther(outcome));
  const sorted = outcomes.toSorted((one, other) => rankOf(one) - rankOf(other) || other.count - one.count);
  const groups = [...new Set(sorted.map(headOf))].map((head) =>
    sorted
      .filter((outcome) => headOf(outcome) === head)
      .map(({ text, count }, at) => `${at === 0 ? text : text.slice(head.length)} ×${grouped(count)}`)
      .join(" / "),
  );
  return `${name}: ${groups.join(", ")}`;
};

/**
 * The remarks come first: there are few, and many calls must not push them out of sight. They say what a "holds" is
 * worth, so a violation needs none.
 */
export const summaryTexts = (summary: BoxSummary, isViolated: boolean): readonly string[] => [
  ...(isViolated ? [] : remarkTexts(summary)),
  ...summary.calls.map(callText),
];
