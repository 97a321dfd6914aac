// Which kinds of step a system has in runs without faults, and how often each occurs.
import { hashText } from "../../model/index.ts";
import type { AimedStep } from "./fault-plan.ts";
import { otherKeyOf, type StepKind, type Steps } from "./steps.ts";

export interface StepRange extends Omit<StepKind, "count"> {
  /** Its least count in a run. */
  readonly least: number;
  /** Its count when the test draws its largest size, or else `least`. */
  readonly most: number;
}

/** `countIn` is undefined for a run that doesn't count. */
type CountIn = (run: Steps) => number | undefined;

export class LearntSteps {
  /** The kinds that recur from run to run. Their order mixes the hosts. */
  readonly common: readonly StepRange[];
  /** For each host and trigger: its other steps as one kind. A run may have none of them. */
  readonly others: ReadonlyMap<string, StepRange>;
  readonly #runs: readonly Steps[];
  readonly #largest: Steps | undefined;

  /** In `largest`, the test has drawn its largest size. */
  constructor(usual: readonly Steps[], largest: Steps | undefined) {
    const runs = largest === undefined ? usual : [...usual, largest];
    this.#runs = runs;
    this.#largest = largest;
    const samples = [...new Map(runs.flatMap(({ kinds }) => [...kinds])).values()];
    this.common = samples
      .filter(({ key }) => runs.filter(({ kinds }) => kinds.has(key)).length > 1)
      .sort((one, other) => hashText(0, one.key) - hashText(0, other.key))
      .map((kind) => this.#rangeOf(kind, kind.key, ({ kinds }) => kinds.get(kind.key)?.count));
    const recurring = new Set(this.common.map(({ key }) => key));
    const otherCountIn = (key: string, { kinds }: Steps): number =>
      [...kinds.values()]
        .filter((kind) => otherKeyOf(kind) === key && !recurring.has(kind.key))
        .reduce((sum, { count }) => sum + count, 0);
    const byHost = new Map(samples.map((kind) => [otherKeyOf(kind), kind]));
    this.others = new Map(
      [...byHost].map(([key, kind]) => [key, this.#rangeOf(kind, key, (run) => otherCountIn(key, run))]),
    );
  }

  #rangeOf({ trigger, node }: StepKind, key: string, countIn: CountIn): StepRange {
    const least = Math.min(...this.#runs.flatMap((run) => countIn(run) ?? []));
    return { key, trigger, node, least, most: Math.max(least, (this.#largest && countIn(this.#largest)) ?? 0) };
  }

  /**
   * The steps of the same host which show that a run has taken another way, on which this step may never come: those that
   * no run had beside it, and more other steps than usual.
   */
  fallbacksOf(step: StepRange, count: number): readonly AimedStep[] {
    const other = this.others.get(otherKeyOf(step))!;
    if (other === step) return [];
    const withStep = this.#runs.filter(({ kinds }) => kinds.has(step.key));
    const rivals = this.common.filter(
      (kind) => otherKeyOf(kind) === other.key && !withStep.some(({ kinds }) => kinds.has(kind.key)),
    );
    const usualCount = this.#largest?.kinds.has(step.key) ? other.most : other.least;
    return [
      ...rivals.map(({ key, least }) => ({ key, count: Math.min(count, least), isFallback: true })),
      { key: other.key, count: usualCount + 1, isFallback: true },
    ];
  }
}
