import type { AnyScenario, ExpectedCounterexample, Mutant } from "../../simulate/index.ts";
import { mutants, raftExercises, scenarios } from "../index.ts";
import { bugNames } from "./bug-names.ts";
import changedRules from "./changed-rules.json" with { type: "json" };

/** A piece of this package's own source code. */
export interface SourceText {
  /** From the root of the repository. */
  readonly file: string;
  /** Filled in by the build: an edit above it moves it. */
  readonly line?: number;
  readonly text: string;
  /** Stands on its line, where the text itself does not. */
  readonly anchor?: string;
}

/** One rule of a protocol as it is correct, and what a known bug makes of it. */
export interface ChangedRule {
  /** What the rule is for. */
  readonly about?: string;
  readonly correct: SourceText;
  readonly wrong: string;
  /** Where the protocol asks for the rule, if the rule itself is only a yes or a no. */
  readonly asked?: SourceText;
}

/** A known bug with a name to ask for it, and the lines that it changes. */
export interface KnownBug extends Mutant {
  /** Unique among the bugs of its scenario: `commits-earlier-terms`. */
  readonly name: string;
  readonly changes: readonly ChangedRule[];
}

const changesOf = (id: string): readonly ChangedRule[] =>
  (changedRules as { readonly [id: string]: readonly ChangedRule[] })[id] ?? [];

const ofMutant = (mutant: Mutant): KnownBug => ({
  ...mutant,
  name: bugNames[mutant.id] ?? mutant.id.slice(mutant.id.indexOf("/") + 1),
  changes: changesOf(mutant.id),
});

/** A counterexample of a scenario that changes a rule is a known bug as well. */
const ofCounterexample = (scenario: string, counterexample: ExpectedCounterexample): readonly KnownBug[] => {
  const { name, rules, violates, change, model, parameters } = counterexample;
  if (name === undefined || rules === undefined) return [];
  const id = `${scenario}/${name}`;
  const setting = { ...(model === undefined ? {} : { model }), ...(parameters === undefined ? {} : { parameters }) };
  return [{ id, name, scenario, change, rules, violates: [violates], changes: changesOf(id), ...setting }];
};

/** The known bugs of a scenario: those of the list of mutants first, then its own counterexamples that change a rule. */
export const bugsOf = ({ id, counterexamples = [] }: AnyScenario): readonly KnownBug[] => {
  const listed = mutants.filter(({ scenario }) => scenario === id).map(ofMutant);
  const names = new Set(listed.map(({ name }) => name));
  const own = (counterexamples as readonly ExpectedCounterexample[]).flatMap((one) => ofCounterexample(id, one));
  return [...listed, ...own.filter(({ name }) => !names.has(name))];
};

/** Every known bug of the lab. */
export const knownBugs = (): readonly KnownBug[] => [...scenarios, ...raftExercises].flatMap(bugsOf);
