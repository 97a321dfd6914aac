// Users' files run without a type check, so a property that reads a misspelt field gets `undefined`, and may always
// hold. Watching every read is slow, so the audit repeats a few runs of a search, beside that search.

import { abridged } from "../../../model/text/lists.ts";
import { grouped } from "../../../model/text/numbers.ts";
import type { AnyProperty, Verdict } from "../../checkers/index.ts";
import { predicateOf } from "../../checkers/properties/invariant.ts";
import { isOwn } from "../../checkers/properties/own-property.ts";
import { undecided } from "../../checkers/properties/verdict.ts";
import { sourceAt, strategyOf } from "../../simulator/campaign/run-sources.ts";
import { type Prepared, type RunOptions, runOnce } from "../../simulator/index.ts";
import { type Counts, changeKey, type Occurrences, sumOf } from "../../simulator/occurrences/occurrences.ts";
import { trials } from "./failure-probe.ts";
import { LiveValueWatch } from "./live-values.ts";
import { PropertyAudit } from "./property-audit.ts";
import { genuineWordsIn, vocabularyDoubts } from "./vocabulary-audit.ts";

const namesMax = 3;
const runsMax = 20;
/** No further run starts once the runs have had this many events together. */
const eventsMax = 20_000;

/** What a search has found. */
export interface Findings {
  readonly verdicts: readonly Verdict[];
  readonly occurrences?: Occurrences | undefined;
}

/** The seeds that an audit may use. */
interface Sample {
  readonly seed?: number;
  readonly runs?: number;
  /** Whether the explorer has given the verdicts. It copies a property's state after every step. */
  readonly isExplored?: boolean;
  /** Is called after each run. */
  readonly beat?: () => void;
  /** Runs code that may never end, or returns undefined. Only a worker has it, so only there are properties
   * probed with altered runs: in a user's own thread, their side effects would reach the user's test. */
  readonly withinTime?: (work: () => boolean) => boolean | undefined;
}

/** Returns the words that correct processes have sent, if the setup has a vocabulary. */
const runSample = (
  prepared: Prepared,
  audits: readonly PropertyAudit[],
  watches: ReadonlyMap<AnyProperty, LiveValueWatch>,
  sample: Sample,
): ReadonlySet<string> => {
  const { seed = 1, runs = runsMax, beat } = sample;
  // The real properties stay, because a run lasts as long as they are pending.
  const real = prepared.setup.properties.map((property) => watches.get(property)?.watched ?? property);
  const properties = [...real, ...audits.map(({ standIn }) => standIn)];
  const watched = { ...prepared, setup: { ...prepared.setup, properties } };
  const trace = (prepared.setup.vocabulary ?? []).length > 0;
  const options: RunOptions = { cover: "outside", trace, stopAtViolation: false, whenOwed: () => "broken" };
  const words = new Set<string>();
  for (let at = 0, events = 0; at < Math.min(runs, runsMax) && events < eventsMax; at++) {
    if (!trace && audits.every(({ isOver }) => isOver)) break;
    const result = runOnce(watched, sourceAt(seed, at, strategyOf(prepared)), options);
    for (const word of result.trace === null ? [] : genuineWordsIn(result.trace)) words.add(word);
    events += result.events;
    beat?.();
  }
  return words;
};

const doubtsOf = (id: string, audit: PropertyAudit, { withinTime, beat }: Sample): readonly string[] => {
  const { missingFields, absentStrings, neverWaits } = audit;
  const missing = missingFields.map(({ path }) => path);
  const absent = absentStrings.map((text) => `"${text}"`);
  const doubts = [
    ...(missing.length > 0 ? [`${id} reads ${abridged(missing, namesMax)}, which no sampled run had.`] : []),
    ...(absent.length > 0 ? [`${id} compares with ${abridged(absent, namesMax)}, which no sampled run had.`] : []),
    ...(neverWaits ? [`${id} was never pending in a sampled run, not even for a moment.`] : []),
  ];
  beat?.();
  // A walk along pointers may not end in a state that no run can reach.
  if (doubts.length > 0 || withinTime?.(() => audit.neverFails) !== true) return doubts;
  return [`${id} may be unable to fail: none of ${grouped(trials)} runs that were altered at random violates it.`];
};

const liveValueDoubts = ({ id }: AnyProperty, { found }: LiveValueWatch): readonly string[] =>
  found === undefined
    ? []
    : [`${id} keeps a value in ${found} that a process changes later, so the old value is lost: keep clone(value).`];

const typoClause = ({ missingFields }: PropertyAudit): string | undefined => {
  const typo = missingFields.find(({ meant }) => meant !== undefined);
  return typo && `it reads ${typo.path}, which doesn't exist: write ${typo.meant}`;
};

/** Adds what the user's properties that hold have read in vain. One that reads a field in the wrong case becomes undecided. */
export const audited = <F extends Findings>(findings: F, prepared: Prepared, sample: Sample): F => {
  const holding = new Set(findings.verdicts.flatMap(({ property, verdict }) => (verdict === "holds" ? property : [])));
  const properties = prepared.setup.properties.filter((one) => isOwn(one) && holding.has(one.id));
  // A counterexample says more than an audit.
  if (holding.size === 0 || findings.verdicts.some(({ verdict }) => verdict === "violated")) return findings;
  const isProbed = sample.withinTime !== undefined;
  const audits = new Map(properties.map((property) => [property, new PropertyAudit(property, isProbed)]));
  const watches = new Map(sample.isExplored === true ? [] : properties.map((one) => [one, new LiveValueWatch(one)]));
  const doubts = [
    ...vocabularyDoubts(prepared.setup, runSample(prepared, [...audits.values()], watches, sample)),
    ...[...watches].flatMap(([property, watch]) => liveValueDoubts(property, watch)),
  ];
  const more: Counts = new Map();
  const clauses = new Map<string, string>();
  for (const [property, audit] of audits) {
    const clause = typoClause(audit);
    if (clause !== undefined) clauses.set(property.id, clause);
    else if (audit.hasFailed)
      doubts.push(`What ${property.id} reads could not be watched, so check its types with tsc.`);
    else doubts.push(...doubtsOf(property.id, audit, sample));
    if (predicateOf(property)) for (const field of audit.stateFields) more.set(changeKey(field, property.id), 0);
  }
  for (const doubt of doubts) more.set(`doubt ${doubt}`, 1);
  const verdicts = findings.verdicts.map((verdict): Verdict => {
    const clause = clauses.get(verdict.property);
    return clause === undefined ? verdict : undecided(verdict, clause);
  });
  return { ...findings, verdicts, occurrences: sumOf([findings.occurrences, [...more]]) };
};
