import type { AnyScenario, Mutant } from "../../tools/simulator/index.ts";
import type { BugNames } from "../textbook/bug-names.setup.ts";
import type { TimedExamples } from "../textbook/timed-example.setup.ts";

/** The scenarios whose ids begin with the same word, such as `registers`, and what belongs to them. */
export interface Topic {
  readonly scenarios: readonly AnyScenario[];
  readonly mutants?: readonly Mutant[];
  readonly bugNames?: BugNames;
  readonly examples?: TimedExamples;
}

/** The name of the topic to which a scenario with this id would belong. */
export const topicNameOf = (id: string): string => id.split("/", 1)[0]!;
