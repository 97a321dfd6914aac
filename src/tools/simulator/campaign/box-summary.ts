// What happened in runs of black boxes, as plain data of bounded size. Summaries are joined in the order of their runs,
// so the number of workers doesn't change the result.

/** How calls have ended: with an HTTP status, another value or an error. */
export interface CallOutcome {
  readonly kind: "status" | "value" | "error";
  readonly text: string;
  readonly count: number;
}

export interface CallTally {
  readonly name: string;
  readonly outcomes: readonly CallOutcome[];
}

/** A statement about all runs, such as that a port never accepts a connection. One run can refute it. */
export interface Remark {
  readonly heading: string;
  /** Identifies the remark among those of its heading. */
  readonly key: string;
  /** What the heading lists for it, perhaps nothing. Null once it is refuted. */
  readonly item: string | null;
}

/** A doubt about a "holds" that one run is enough to raise. Of those with the same key, the first stays. */
export interface Warning {
  readonly key: string;
  readonly text: string;
}

/** The keys of the kinds of step that faults can hit, and of those that they have hit. */
export interface StepCoverage {
  readonly seen: readonly string[];
  readonly hit: readonly string[];
}

export interface BoxSummary {
  readonly calls: readonly CallTally[];
  readonly remarks: readonly Remark[];
  readonly warnings?: readonly Warning[];
  readonly steps?: StepCoverage | undefined;
}

const warningsMax = 4;
const furtherWarnings: Warning = { key: "", text: "Further calls fail before any fault." };
const namesMax = 8;
/** Each kind has its own limit, so that many values can't crowd out a rare error. */
const outcomesMax = { status: 8, value: 3, error: 16 } as const;
const otherTexts = { status: "other statuses", value: "other values", error: "other errors" } as const;
const otherCalls = "other calls";
/** For each heading. Most are refuted, such as those on the paths that work. */
const remarksMax = 2_000;

/** Words with a digit are often ids, which would give each call a name of its own. */
export const withoutIds = (name: string, placeholder = ""): string =>
  name.replace(/[a-z\d]+/gi, (word) => (/\d/.test(word) ? placeholder : word));

export const isOther = ({ kind, text }: CallOutcome): boolean => text === otherTexts[kind];

const withOutcome = (outcomes: readonly CallOutcome[], added: CallOutcome): readonly CallOutcome[] => {
  const { kind, text, count } = added;
  const at = outcomes.findIndex((one) => one.kind === kind && one.text === text);
  if (at >= 0) return outcomes.with(at, { kind, text, count: outcomes[at]!.count + count });
  const hasRoom = isOther(added) || outcomes.filter((one) => one.kind === kind).length < outcomesMax[kind];
  return hasRoom ? [...outcomes, added] : withOutcome(outcomes, { kind, text: otherTexts[kind], count });
};

/** Adds outcomes to those of their name. Names that differ only in their ids are one, with `*` for the ids. */
export const withTally = (calls: readonly CallTally[], { name, outcomes }: CallTally): readonly CallTally[] => {
  const general = withoutIds(name, "*");
  const at = calls.findIndex((one) => one.name === name || withoutIds(one.name, "*") === general);
  const known = calls[at];
  if (known !== undefined)
    return calls.with(at, {
      name: known.name === name ? name : general,
      outcomes: outcomes.reduce(withOutcome, known.outcomes),
    });
  const hasRoom = name === otherCalls || calls.length < namesMax;
  return hasRoom ? [...calls, { name, outcomes }] : withTally(calls, { name: otherCalls, outcomes });
};

export const withWarning = (warnings: readonly Warning[], added: Warning): readonly Warning[] => {
  if (warnings.length > warningsMax || warnings.some(({ key }) => key === added.key)) return warnings;
  return [...warnings, warnings.length < warningsMax ? added : furtherWarnings];
};

const joinSteps = (all: readonly StepCoverage[]): StepCoverage | undefined =>
  all[0] && {
    seen: [...new Set(all.flatMap(({ seen, hit }) => [...seen, ...hit]))],
    hit: [...new Set(all.flatMap(({ hit }) => hit))],
  };

/** Collects remarks. A refuted one stays refuted. */
export class Remarks {
  readonly #byHeading = new Map<string, Map<string, string | null>>();

  get all(): readonly Remark[] {
    return [...this.#byHeading].flatMap(([heading, items]) =>
      [...items].map(([key, item]) => ({ heading, key, item })),
    );
  }

  add(heading: string, key = "", item: string | null = key): void {
    const items = this.#byHeading.getOrInsertComputed(heading, () => new Map<string, string | null>());
    if (items.has(key) ? item === null : items.size < remarksMax) items.set(key, item);
  }

  refute(heading: string, key = ""): void {
    this.add(heading, key, null);
  }
}

export const joinSummaries = (summaries: readonly (BoxSummary | undefined)[]): BoxSummary => {
  const known = summaries.filter((summary) => summary !== undefined);
  const remarks = new Remarks();
  for (const { heading, key, item } of known.flatMap((summary) => summary.remarks)) remarks.add(heading, key, item);
  return {
    calls: known.flatMap(({ calls }) => calls).reduce(withTally, []),
    remarks: remarks.all,
    warnings: known.flatMap(({ warnings = [] }) => warnings).reduce(withWarning, []),
    steps: joinSteps(known.flatMap(({ steps }) => steps ?? [])),
  };
};
