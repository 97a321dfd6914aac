import type { Budgets } from "../faults/budgets.ts";
import { spendCrash, spendTimeout } from "../faults/budgets.ts";
import type { LocalTransitions } from "../steps/local-transitions.ts";
import type { Prediction, ReachOfNode } from "./prediction.ts";

/** The limits of a closure computation. */
export interface ClosureBounds {
  readonly budgets: Budgets;
  /** Returns true when the time is up. */
  readonly expired: () => boolean;
}

const stepsPerCheck = 256;

/**
 * Over-approximates the reachable local states and messages without building global states. It assumes that any message
 * that is ever sent can arrive in every local state of its receiver, any number of times, and iterates to a fixed
 * point. A step that is not in this closure occurs in no run.
 *
 * Source: Guerraoui, Yabandeh 2011, Model Checking a Networked System Without the Network.
 */
export class LocalClosure implements Prediction {
  /** By process. */
  readonly reach: readonly ReachOfNode[];
  readonly #local: LocalTransitions;
  readonly #bounds: ClosureBounds;
  /** By local state: the fewest crashes, and the fewest timeouts, with which it is reached. */
  readonly #crashes = new Map<number, number>();
  readonly #timeouts = new Map<number, number>();
  readonly #nodeOf = new Map<number, number>();
  readonly #known = new Set<number>();
  /** Local states that still have to be expanded. */
  readonly #open: [node: number, state: number][] = [];
  readonly #arrived: [node: number, message: number][] = [];
  #steps = 0;
  #nextLook = 0;

  constructor(nodes: number, local: LocalTransitions, bounds: ClosureBounds) {
    this.reach = Array.from({ length: nodes }, () => ({ states: [], messages: [] }));
    this.#local = local;
    this.#bounds = bounds;
  }

  /** Adds the local states and the messages of an initial state. */
  begin(locals: readonly number[], messages: readonly number[]): void {
    for (const [node, state] of locals.entries()) this.#arrive(node, state, 0, 0);
    for (const message of messages) this.#send(message);
  }

  /**
   * Computes the fixed point. Returns false if that takes more than `stepsMax` local steps in all, if the time is up,
   * or if the protocol is not supported. A later call continues the work.
   */
  run(stepsMax: number): boolean {
    while (this.#arrived.length + this.#open.length > 0) {
      if (this.#steps > stepsMax) return false;
      if (this.#steps >= this.#nextLook) {
        if (this.#bounds.expired()) return false;
        this.#nextLook = this.#steps + stepsPerCheck;
      }
      const sent = this.#arrived.pop();
      if (sent !== undefined) {
        const [node, message] = sent;
        // Only the states known so far. States found during this loop receive the message when they are expanded.
        const { states } = this.reach[node]!;
        for (let at = 0, count = states.length; at < count; at++) this.#step(node, states[at]!, message);
        continue;
      }
      const [node, state] = this.#open.pop()!;
      for (const message of this.reach[node]!.messages) this.#step(node, state, message);
      for (const event of this.ownOf(state)) this.#step(node, state, event);
    }
    return this.#local.refusal === null;
  }

  messagesIn(state: number): readonly number[] {
    return this.reach[this.#nodeOf.get(state)!]!.messages;
  }

  has(): boolean {
    return true;
  }

  ownOf(state: number): readonly number[] {
    const at = this.#local.ownOf(state);
    const events = this.#local.own.data.subarray(at, at + this.#local.ownCount.at(state));
    return Array.from(events).filter((event) => this.#isAffordable(state, event));
  }

  #isAffordable(state: number, event: number): boolean {
    const { crashes, timeouts } = this.#bounds.budgets;
    const kind = this.#local.cost.at(event);
    if (kind === spendCrash) return this.#crashes.get(state)! < crashes;
    if (kind === spendTimeout) return timeouts === null || this.#timeouts.get(state)! < timeouts;
    return true;
  }

  #step(node: number, state: number, event: number): void {
    this.#steps++;
    const local = this.#local;
    const row = local.row(state, event);
    const kind = event < local.cost.length ? local.cost.at(event) : 0;
    const crashes = this.#crashes.get(state)! + (kind === spendCrash ? 1 : 0);
    const timeouts = this.#timeouts.get(state)! + (kind === spendTimeout ? 1 : 0);
    const first = local.rowFirst.at(row);
    for (let outcome = first; outcome < first + local.rowCount.at(row); outcome++) {
      this.#arrive(node, local.to.at(outcome), crashes, timeouts);
      const at = local.sendsAt.at(outcome);
      for (let index = at; index < at + local.sendsCount.at(outcome); index++) this.#send(local.sends.at(index));
    }
  }

  #arrive(node: number, state: number, crashes: number, timeouts: number): void {
    const before = this.#crashes.get(state);
    const after = this.#timeouts.get(state);
    if (before !== undefined && before <= crashes && after! <= timeouts) return;
    if (before === undefined) this.reach[node]!.states.push(state);
    this.#nodeOf.set(state, node);
    this.#crashes.set(state, Math.min(before ?? crashes, crashes));
    this.#timeouts.set(state, Math.min(after ?? timeouts, timeouts));
    this.#open.push([node, state]);
  }

  #send(message: number): void {
    if (this.#known.has(message)) return;
    this.#known.add(message);
    const node = this.#local.receiver.at(message) - 1;
    this.reach[node]!.messages.push(message);
    this.#arrived.push([node, message]);
  }
}
