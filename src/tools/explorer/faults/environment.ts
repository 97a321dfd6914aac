import type { LocalTransitions } from "../steps/local-transitions.ts";
import { type BudgetTable, spendForgery, spendLie } from "./budgets.ts";
import type { MessageInjector } from "./message-injector.ts";
import type { Partitions } from "./partitions.ts";

/** A step that no process initiates: a partition change or an injected message. */
export interface EnvironmentStep {
  /** The atom of the partition change or of the message. */
  readonly event: number;
  /** The budget atom after the step. */
  readonly budget: number;
  readonly isMessage: boolean;
}

/** Whether a partition delays the messages that cross it or drops them. */
export type PartitionEffect = "holds" | "loses";

/** The faults that come from outside the processes: partitions, messages of traitors, and forged messages. */
export class Environment {
  readonly #budgets: BudgetTable;
  readonly #local: LocalTransitions;
  readonly #partitions: Partitions | null;
  readonly #injector: MessageInjector | null;
  readonly #partitionEffect: PartitionEffect;

  constructor(
    budgets: BudgetTable,
    local: LocalTransitions,
    {
      partitions,
      injector,
      partitionEffect,
    }: {
      readonly partitions: Partitions | null;
      readonly injector: MessageInjector | null;
      readonly partitionEffect: PartitionEffect;
    },
  ) {
    this.#budgets = budgets;
    this.#local = local;
    this.#partitions = partitions;
    this.#injector = injector;
    this.#partitionEffect = partitionEffect;
  }

  /**
   * Whether the environment's steps are known before the search, as partial-order reduction requires. This is so if
   * there are no partitions, and traitors send from a fixed set of messages. A forging network is never predictable,
   * because its messages can equal genuine ones.
   */
  get isPredictable(): boolean {
    return this.#partitions === null && this.#injector?.isPredictable === true;
  }

  /** Whether a partition blocks the delivery of a message in transit. */
  holds(budget: number, message: number): boolean {
    return this.#partitionEffect === "holds" && this.#isSevered(budget, message);
  }

  /** Whether a partition drops a message that is sent now. */
  loses(budget: number, message: number): boolean {
    return this.#partitionEffect === "loses" && this.#isSevered(budget, message);
  }

  #isSevered(budget: number, message: number): boolean {
    if (this.#partitions === null) return false;
    const { sender, receiver } = this.#local;
    return this.#partitions.severs(this.#budgets.partitionOf(budget), sender.at(message) - 1, receiver.at(message) - 1);
  }

  /** The enabled steps, given the budgets and the `count` network items that start at `items[from]`. */
  stepsOf(budget: number, items: Int32Array, from: number, count: number): readonly EnvironmentStep[] {
    const steps: EnvironmentStep[] = [];
    for (const { event, to } of this.#partitions?.changesOf(budget, this.#budgets) ?? [])
      steps.push({ event, budget: to, isMessage: false });
    if (this.#injector === null) return steps;
    const lie = this.#budgets.after(budget, spendLie);
    const forgery = this.#budgets.after(budget, spendForgery);
    for (const { message, isForged } of this.#injector.injectionsIn(
      this.#budgets.traitorsOf(budget),
      items,
      from,
      count,
    )) {
      const left = isForged ? forgery : lie;
      if (left !== 0) steps.push({ event: message, budget: left, isMessage: true });
    }
    return steps;
  }
}
