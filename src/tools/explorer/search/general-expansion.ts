import { spendDuplicate, spendLoss } from "../faults/budgets.ts";
import type { Environment } from "../faults/environment.ts";
import { atBudget, atLow, atNodes, atNumber } from "../states/state-layout.ts";
import { duplicateMode, injectionMode, lossMode, normalMode, partitionMode } from "../steps/step-modes.ts";
import type { Preemptions } from "./preemptions.ts";
import type { SearchInput } from "./search-input.ts";
import type { SearchStatus } from "./search-status.ts";
import type { StateStore } from "./state-store.ts";
import type { SuccessorGenerator } from "./successor-generator.ts";

/** The parts of a search that the general expansion uses. */
interface Collaborators {
  readonly status: SearchStatus;
  readonly store: StateStore;
  readonly successors: SuccessorGenerator;
  readonly preemptions: Preemptions | null;
  /** The next message of a network item. */
  readonly messageOf: (item: number) => number;
}

/**
 * Chooses the steps of a state, for any combination of options: deliveries, local events and the environment's faults.
 * If a reduction offers an ample step, only that step is taken.
 */
export class GeneralExpansion {
  readonly #in: SearchInput;
  readonly #status: SearchStatus;
  readonly #store: StateStore;
  readonly #successors: SuccessorGenerator;
  readonly #preemptions: Preemptions | null;
  readonly #messageOf: (item: number) => number;

  constructor(input: SearchInput, { status, store, successors, preemptions, messageOf }: Collaborators) {
    this.#in = input;
    this.#status = status;
    this.#store = store;
    this.#successors = successors;
    this.#preemptions = preemptions;
    this.#messageOf = messageOf;
  }

  /** Takes the steps of the state that is loaded into the successor generator. */
  expand(): void {
    const { nodes } = this.#in;
    const state = this.#successors.state;
    const generatedBefore = this.#status.generated;
    this.#in.edges?.leave(state, this.#messageOf);
    this.#preemptions?.begin(state);
    const ample = this.#in.reduction?.ampleStepIn(state, nodes, this.#messageOf) ?? null;
    if (ample !== null) this.#successors.take(ample.node, ample.event, ample.item, state[atBudget]!, normalMode);
    else if (this.#in.order !== "depth-first") {
      this.#allDeliveries(0);
      for (let node = 0; node < nodes && !this.#status.isOver; node++) this.#localSteps(node);
      if (this.#in.environment !== null) this.#environmentSteps(this.#in.environment, 0);
    } else this.#expandRotated(state[atLow]! >>> 0);
    if (this.#in.symmetry !== null)
      this.#status.standsForSteps += (this.#status.generated - generatedBefore) * this.#store.orbitOf(state[atNumber]!);
  }

  /**
   * Takes the steps in an order that is rotated by the state's fingerprint. Depth-first search follows the last step
   * first, so with a fixed order it would always prefer the same kind of step.
   */
  #expandRotated(rotation: number): void {
    const { nodes, environment } = this.#in;
    for (let group = 0; group < 3 && !this.#status.isOver; group++) {
      const which = (group + rotation) % 3;
      if (which === 0) this.#allDeliveries(rotation);
      else if (which === 2 && environment !== null) this.#environmentSteps(environment, rotation);
      for (let at = 0; which === 1 && at < nodes && !this.#status.isOver; at++)
        this.#localSteps((at + rotation) % nodes);
    }
  }

  #allDeliveries(rotation: number): void {
    const { nodes } = this.#in;
    const state = this.#successors.state;
    const first = atNodes + nodes + 1;
    const count = state[atNodes + nodes]!;
    for (let index = 0; index < count && !this.#status.isOver; index++) {
      const place = (index + rotation) % count;
      const item = state[first + place]!;
      // Equal messages are adjacent and give the same step.
      if (place === 0 || item !== state[first + place - 1]) this.#deliveries(item);
    }
  }

  #environmentSteps(environment: Environment, rotation: number): void {
    const { nodes, local } = this.#in;
    const state = this.#successors.state;
    const steps = environment.stepsOf(state[atBudget]!, state, atNodes + nodes + 1, state[atNodes + nodes]!);
    for (let index = 0; index < steps.length; index++) {
      if (this.#status.isOver) return;
      const { event, budget, isMessage } = steps[(index + rotation) % steps.length]!;
      if (isMessage) this.#successors.take(local.receiver.data[event]! - 1, event, 0, budget, injectionMode);
      else this.#successors.takeNetworkStep(0, event, budget, partitionMode);
    }
  }

  /**
   * Takes the step that delivers the next message of an item. Also takes the steps that duplicate and lose that
   * message, unless the process sent it to itself.
   */
  #deliveries(item: number): void {
    const { local, budgets, loses, duplicates, network, environment } = this.#in;
    const message = network === "ordered" ? this.#messageOf(item) : item;
    const node = local.receiver.data[message]! - 1;
    const budget = this.#successors.state[atBudget]!;
    if (environment?.holds(budget, message) === true) return;
    this.#successors.take(node, message, item, budget, normalMode);
    if (local.sender.data[message] === node + 1) return;
    if (duplicates) {
      const left = budgets.after(budget, spendDuplicate);
      if (left !== 0) this.#successors.take(node, message, item, left, duplicateMode);
    }
    if (loses) {
      const left = budgets.after(budget, spendLoss);
      if (left !== 0) this.#successors.takeNetworkStep(item, message, left, lossMode);
    }
  }

  #localSteps(node: number): void {
    const { local, budgets } = this.#in;
    const state = this.#successors.state[atNodes + node]!;
    const at = local.ownOf(state);
    this.#in.symmetry?.learnOwn(state);
    const count = local.ownCount.data[state]!;
    for (let index = at; index < at + count; index++) {
      const event = local.own.data[index]!;
      const left = budgets.after(this.#successors.state[atBudget]!, local.cost.data[event]!);
      if (left !== 0) this.#successors.take(node, event, 0, left, normalMode);
    }
  }
}
