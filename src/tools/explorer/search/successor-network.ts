import { atBudget, atNodes } from "../states/state-layout.ts";
import { NetworkDraft } from "../steps/network-draft.ts";
import { duplicateMode } from "../steps/step-modes.ts";
import type { SearchInput } from "./search-input.ts";

/** Applies a step to the network of a state, leaving the successor's network in a `NetworkDraft`. */
export class SuccessorNetwork {
  readonly draft: NetworkDraft;
  readonly #in: SearchInput;

  constructor(input: SearchInput) {
    this.#in = input;
    this.draft = new NetworkDraft(input.network, input.atoms, input.local);
  }

  /** Loads the network of a state into the draft. */
  load(state: Int32Array): void {
    const at = atNodes + this.#in.nodes;
    this.draft.load(state, at + 1, state[at]!);
  }

  /** The general case, which handles every network kind, partitions, stopped processes and dead messages. */
  step(state: Int32Array, node: number, item: number, outcome: number, mode: number, stops: boolean): void {
    const { local, network, environment } = this.#in;
    const { draft } = this;
    this.load(state);
    if (item !== 0 && mode !== duplicateMode && network !== "set") draft.take(item);
    if (stops) draft.purge(node);
    const at = local.sendsAt.data[outcome]!;
    for (let index = at; index < at + local.sendsCount.data[outcome]!; index++) {
      const message = local.sends.data[index]!;
      const receiver = local.receiver.data[message]! - 1;
      const there = receiver === node ? local.to.data[outcome]! : state[atNodes + receiver]!;
      if (environment?.loses(state[atBudget]!, message) === true) continue;
      // Drop a message that can never have an effect.
      if (local.stopped.data[there] !== 1 && !this.isDead(there, message)) draft.send(message);
    }
    if (this.#in.reduction !== null) this.#dropDead(state, node, local.to.data[outcome]!);
  }

  /**
   * The simple case: a multiset network, where no sent message is dropped. This needs to be called only once the
   * successor is known to be new.
   */
  simpleStep(state: Int32Array, outcome: number, item: number): void {
    const { local } = this.#in;
    this.load(state);
    if (item !== 0) this.draft.take(item);
    const at = local.sendsAt.data[outcome]!;
    for (let index = at; index < at + local.sendsCount.data[outcome]!; index++)
      this.draft.send(local.sends.data[index]!);
  }

  /** Whether a message can be dropped because the reduction found it dead in this local state. Counts the drop. */
  isDead(state: number, message: number): boolean {
    const { reduction, local, network } = this.#in;
    if (reduction === null || network === "ordered" || !reduction.isDead(local.row(state, message))) return false;
    reduction.vanished++;
    return true;
  }

  /** Drops the messages to `node` that are dead in its new local state `to`. */
  #dropDead(state: Int32Array, node: number, to: number): void {
    const { draft } = this;
    const { local, network } = this.#in;
    if (network === "ordered" || to === state[atNodes + node]) return;
    for (let at = draft.count - 1; at >= 0; at--) {
      const message = draft.items[at]!;
      if (local.receiver.data[message] === node + 1 && this.isDead(to, message)) draft.take(message);
    }
  }
}
