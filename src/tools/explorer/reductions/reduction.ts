import type { IntBuffer } from "../states/int-buffer.ts";
import { atNodes } from "../states/state-layout.ts";
import type { LocalTransitions } from "../steps/local-transitions.ts";
import type { NetworkKind } from "../steps/network-draft.ts";
import { type AmpleScope, Confluence, isAmple, isDead } from "./confluence.ts";
import { LocalQuotient } from "./local-quotient.ts";
import type { Prediction } from "./prediction.ts";
import type { Symmetry } from "./symmetry.ts";

/** What the partial-order reduction saved. */
export interface ReductionReport {
  /**
   * The number of predicted local states of all processes. `localStatesLeft` is the number that remain after bisimilar
   * states are merged.
   */
  readonly localStates: number;
  readonly localStatesLeft: number;
  /** Global states in which only one step was taken, because it commutes with everything that can precede it. */
  readonly single: number;
  /** Messages that were dropped because they could never have an effect. */
  readonly vanished: number;
}

/** An ample step. `item` is the network item that it consumes, or 0 for none. */
export interface AmpleStep {
  readonly node: number;
  readonly event: number;
  readonly item: number;
}

/** The hooks through which a search uses a reduction. */
export interface ReductionHooks {
  vanished: number;
  /** Called for each step that the search takes. */
  take(row: number): void;
  /** An ample step of a global state, or null if there is none. */
  ampleStepIn(state: Int32Array, nodes: number, messageOf: (item: number) => number): AmpleStep | null;
  /** Whether the message of a row can be dropped. */
  isDead(row: number): boolean;
}

/** Reduces nothing, but records the rows that a search takes. */
export class StepRecorder implements ReductionHooks {
  vanished = 0;
  readonly taken: Set<number> = new Set();

  take(row: number): void {
    this.taken.add(row);
  }

  ampleStepIn(): null {
    return null;
  }

  isDead(): boolean {
    return false;
  }
}

/**
 * Combines the three reductions that come from the table of local steps: merging bisimilar local states, dropping dead
 * messages, and taking an ample step alone.
 */
export class Reduction implements ReductionHooks {
  single = 0;
  vanished = 0;
  /** The rows that the search took although they were not predicted. If there are any, the search proves nothing. */
  readonly unpredicted: Set<number> = new Set();
  readonly #local: LocalTransitions;
  readonly #quotient: LocalQuotient;
  readonly #confluence: Confluence;
  readonly #flags: IntBuffer;
  readonly #symmetry: Symmetry | null;

  /** @param symmetry Must already know the permutations of all predicted steps (`permutePrediction`). */
  constructor(
    prediction: Prediction,
    local: LocalTransitions,
    network: NetworkKind,
    scope: AmpleScope,
    symmetry: Symmetry | null,
  ) {
    this.#local = local;
    this.#symmetry = symmetry;
    this.#quotient = new LocalQuotient(local, prediction, network === "ordered");
    this.#quotient.apply();
    this.#confluence = new Confluence(local, prediction, this.#quotient, network, scope);
    this.#flags = this.#confluence.flags;
    if (symmetry === null) return;
    symmetry.useRepresentatives((state) => this.#quotient.of(state));
    this.#confluence.keepSymmetric(symmetry);
  }

  get report(): ReductionReport {
    const { before, after } = this.#quotient;
    return { localStates: before, localStatesLeft: after, single: this.single, vanished: this.vanished };
  }

  /** Steps that must be added to the prediction before the ample steps can be trusted. */
  get lifted(): readonly (readonly [state: number, event: number])[] {
    return this.#confluence.lifted;
  }

  /** The representative of a local state. */
  of(state: number): number {
    return this.#quotient.of(state);
  }

  /** Restores the transition table and the symmetry to their unreduced form. */
  undo(): void {
    this.#quotient.undo();
    this.#symmetry?.dropRepresentatives();
  }

  take(row: number): void {
    if (!this.#confluence.predicts(row)) this.unpredicted.add(row);
  }

  ampleStepIn(state: Int32Array, nodes: number, messageOf: (item: number) => number): AmpleStep | null {
    const first = atNodes + nodes + 1;
    for (let at = first; at < first + state[first - 1]!; at++) {
      const item = state[at]!;
      const event = messageOf(item);
      const node = this.#local.receiver.data[event]! - 1;
      if (this.#isAmple(state[atNodes + node]!, event)) return { node, event, item };
    }
    const { own, ownCount, cost } = this.#local;
    for (let node = 0; node < nodes; node++) {
      const here = state[atNodes + node]!;
      const at = this.#local.ownOf(here);
      for (let index = at; index < at + ownCount.data[here]!; index++) {
        const event = own.data[index]!;
        if (cost.data[event] === 0 && this.#isAmple(here, event)) return { node, event, item: 0 };
      }
    }
    return null;
  }

  #isAmple(state: number, event: number): boolean {
    if ((this.#flagsOf(this.#local.row(state, event)) & isAmple) === 0) return false;
    this.single++;
    return true;
  }

  isDead(row: number): boolean {
    return (this.#flagsOf(row) & isDead) !== 0;
  }

  #flagsOf(row: number): number {
    return row < this.#flags.length ? this.#flags.data[row]! : 0;
  }
}
