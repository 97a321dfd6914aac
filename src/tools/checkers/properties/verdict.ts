import type { PropertyKind } from "./property.ts";

/** The result of checking a property. `unknown` counts as neither success nor failure. */
export type Outcome = "holds" | "violated" | "unknown";

/** The evidence behind a verdict. */
export interface Strength {
  readonly by: "seeds" | "exhaustive" | "counterexample" | "budget";
  readonly runs?: number;
  readonly states?: number;
  /** Length of the counterexample: deliveries, losses, timeouts, crashes, recoveries, partitions and client calls. */
  readonly events?: number;
  /** For an exhaustive search: the bound on faults per run, in words. */
  readonly within?: string;
  /** Set if an adversary scheduled the counterexample, and `runs` random schedules found none. */
  readonly schedule?: "adversary";
}

/** The verdict on one property. */
export interface Verdict {
  readonly property: string;
  /** The name of the property, if it has one. */
  readonly name?: string;
  readonly kind: PropertyKind;
  readonly text: string;
  readonly verdict: Outcome;
  readonly strength: Strength;
  /** How often the premise held, over all runs. 0 means that the property was never tested. */
  readonly exercised: number;
  /** One sentence that describes the violation, or says why the verdict is unknown. */
  readonly clause?: string;
  /** For a handler that loops forever: its line, as in `raft.ts:12`, if that is known. */
  readonly place?: string;
  /** The search grades a hand-in, and a module of the exercise has thrown. */
  readonly isInExercise?: true;
  /** For a verdict of `unknown`: runs reached the event limit. In a `message storm`, messages filled one, and not timers. */
  readonly cutBy?: "event limit" | "message storm";
  /** For a verdict of `holds`: a note on what the search did not try. */
  readonly notTried?: string;
  /** The id of a scenario in which an adversarial schedule violates this property. */
  readonly adversaryIn?: string;
  /** For a violation: the string that replays the run. */
  readonly replay?: string;
  /** The name of the scenario's story (scripted run) that violates the property, if no random run did. */
  readonly story?: string;
}

/** Combines outcomes: `violated` if any is violated, otherwise `unknown` if any is unknown, otherwise `holds`. */
export const worst = (outcomes: readonly Outcome[]): Outcome => {
  if (outcomes.includes("violated")) return "violated";
  return outcomes.includes("unknown") ? "unknown" : "holds";
};

/** What several verdicts left out, with each entry once. */
export const notTriedIn = (texts: readonly (string | undefined)[]): string | undefined =>
  [...new Set(texts.flatMap((text) => text?.split("; ") ?? []))].join("; ") || undefined;

/** The same verdict, but undecided for this reason. What was not tried qualifies only a property that holds. */
export const undecided = ({ notTried: _, cutBy: _cutBy, ...verdict }: Verdict, clause: string): Verdict => ({
  ...verdict,
  verdict: "unknown",
  clause,
});
