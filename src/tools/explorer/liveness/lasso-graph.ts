import { IntBuffer } from "../states/int-buffer.ts";
import type { NodeEvent, NodeImage } from "../states/node-image.ts";
import { PairTable } from "../states/pair-table.ts";
import { atMonitor, atNodes, atNumber } from "../states/state-layout.ts";
import type { LocalTransitions } from "../steps/local-transitions.ts";
import type { NetworkKind } from "../steps/network-draft.ts";
import { injectionMode, modeCount } from "../steps/step-modes.ts";
import type { FairGraph } from "./fair-cycles.ts";

/** A step of a search: the event atom, and the choice of outcome and mode (see `modeCount`). */
export type SearchStep = readonly [event: number, choice: number];

/** The fairness constraints on one process in a local state. */
interface ProcessFairness {
  /** Its enabled local events that are subject to weak fairness. */
  readonly enabled: readonly number[];
  /**
   * Whether a durability notice is queued. The process must handle that notice before its other local events, which are
   * therefore masked (see `FairGraph.masks`).
   */
  readonly isBusy: boolean;
  readonly isDown: boolean;
  /** Messages to a traitor stay in the network, so fairness does not require their delivery. */
  readonly isTraitor: boolean;
}

/**
 * The action that labels the delivery of an injected message. It differs from the action of a genuine delivery, because
 * fairness does not apply to it: a traitor need not send anything, and may repeat a message at will.
 */
const injectedActionOf = (event: number): number => -1 - event;

const lifeEvents: readonly NodeEvent["kind"][] = ["boot", "join", "crash", "recover", "leave"];

/** Whether weak fairness applies to an event. No process has to boot, join, crash, recover or leave. */
export const isWeaklyFair = ({ kind }: NodeEvent): boolean => !lifeEvents.includes(kind);

/** Records the complete state graph of a breadth-first search, with the fairness constraints of each state and edge. */
export class LassoGraph {
  /** By vertex: `monitor` holds the monitor state, and `down` the number of processes that are not up. */
  readonly monitor: IntBuffer = new IntBuffer();
  readonly down: IntBuffer = new IntBuffer();
  readonly #local: LocalTransitions;
  readonly #nodes: number;
  readonly #network: NetworkKind;
  readonly #fairness = new Map<number, ProcessFairness>();
  readonly #notices = new Set<number>();
  readonly #numbers = new PairTable();
  readonly #firstOf = new IntBuffer();
  readonly #targets = new IntBuffer();
  readonly #events = new IntBuffer();
  readonly #choices = new IntBuffer();
  readonly #enabledFirst = new IntBuffer();
  readonly #enabled = new IntBuffer();
  readonly #causedFirst = new IntBuffer();
  readonly #caused = new IntBuffer();
  /** By vertex: a bit set of the processes that have a durability notice queued. */
  readonly #busy = new IntBuffer();
  #state: Int32Array = new Int32Array(0);

  constructor(local: LocalTransitions, nodes: number, network: NetworkKind) {
    this.#local = local;
    this.#nodes = nodes;
    this.#network = network;
  }

  get bytes(): number {
    return (this.#targets.bytes + this.#causedFirst.bytes) * 2 + this.#caused.bytes + this.#enabled.bytes;
  }

  /** The vertex of a fingerprint. Vertices are numbered in order of discovery, like the states of the search. */
  numberOf(low: number, high: number): number {
    const known = this.#numbers.get(low, high);
    if (known > 0) return known - 1;
    const number = this.#numbers.size;
    this.#numbers.set(low, high, number + 1);
    return number;
  }

  /** Adds the state that is about to be expanded. `messageOf` gives the next message of a network item. */
  leave(state: Int32Array, messageOf: (item: number) => number): void {
    if (state[atNumber] !== this.#firstOf.length) throw new Error("states must be expanded in order of discovery");
    this.#state = state;
    this.monitor.push(state[atMonitor]!);
    this.#firstOf.push(this.#targets.length);
    this.#enabledFirst.push(this.#enabled.length);
    let busy = 0;
    let down = 0;
    for (let node = 0; node < this.#nodes; node++) {
      const { enabled, isBusy, isDown } = this.#fairnessOf(state[atNodes + node]!);
      for (const event of enabled) this.#enabled.push(event);
      if (isBusy) busy |= 1 << node;
      if (isDown) down++;
    }
    this.#busy.push(busy);
    this.down.push(down);
    // On a lossy network, fairness comes from fair loss (`#cause`) and not from the messages in transit.
    if (this.#network === "set") return;
    const first = atNodes + this.#nodes + 1;
    for (let at = first; at < first + state[first - 1]!; at++)
      // Equal messages are adjacent and count as one action.
      if (at === first || state[at] !== state[at - 1]) this.#requireDelivery(messageOf(state[at]!));
  }

  #requireDelivery(message: number): void {
    const receiver = this.#state[atNodes + this.#local.receiver.at(message) - 1]!;
    if (!this.#fairnessOf(receiver).isTraitor) this.#enabled.push(message);
  }

  /** Adds an edge from the most recently added state. */
  arrive(low: number, high: number, event: number, choice: number): void {
    this.#targets.push(this.numberOf(low, high));
    this.#events.push(event);
    this.#choices.push(choice);
    this.#causedFirst.push(this.#caused.length);
    if (this.#network === "set") this.#cause(event, choice);
  }

  /** The search steps that correspond to some edges. */
  stepsOf(edges: readonly { readonly edge: number }[]): readonly SearchStep[] {
    return edges.map(({ edge }) => [this.#events.at(edge), this.#choices.at(edge)]);
  }

  /** Returns the graph. Call it after the search is complete. */
  finish(): FairGraph {
    const closed = (starts: IntBuffer, end: number): Int32Array => {
      const all = starts.data.slice(0, starts.length + 1);
      all[starts.length] = end;
      return all;
    };
    for (const starts of [this.#firstOf, this.#enabledFirst, this.#causedFirst]) starts.reserve(1);
    const { receiver } = this.#local;
    const isMessage = (action: number): boolean => action >= 0 && action < receiver.length && receiver.at(action) > 0;
    return {
      vertices: this.#firstOf.length,
      firstOf: closed(this.#firstOf, this.#targets.length),
      targets: this.#targets.data.slice(0, this.#targets.length),
      actions: this.#events.data
        .slice(0, this.#events.length)
        .map((event, edge) => (this.#choices.at(edge) % modeCount === injectionMode ? injectedActionOf(event) : event)),
      enabledFirst: closed(this.#enabledFirst, this.#enabled.length),
      enabled: this.#enabled.data.slice(0, this.#enabled.length),
      masks: this.#masks(),
      causedFirst: closed(this.#causedFirst, this.#caused.length),
      caused: this.#caused.data.slice(0, this.#caused.length),
      needsCause: (action) => this.#network === "set" && isMessage(action),
    };
  }

  #masks(): FairGraph["masks"] {
    const { receiver } = this.#local;
    const busy = this.#busy.data.subarray(0, this.#busy.length);
    if (busy.every((mask) => mask === 0)) return null;
    const isMessage = (action: number): boolean => action < receiver.length && receiver.at(action) > 0;
    return (vertex, action) =>
      !(isMessage(action) || this.#notices.has(action)) && (busy[vertex]! & (1 << this.#local.nodeOf(action))) !== 0;
  }

  #fairnessOf(state: number): ProcessFairness {
    const known = this.#fairness.get(state);
    if (known !== undefined) return known;
    const local = this.#local;
    const at = local.ownOf(state);
    const own = Array.from(local.own.data.subarray(at, at + local.ownCount.at(state)));
    const kinds = own.map((event) => local.atoms.valueOf(event) as NodeEvent);
    for (const [index, { kind }] of kinds.entries()) if (kind === "notice") this.#notices.add(own[index]!);
    const { life } = local.atoms.valueOf(state) as NodeImage;
    const fairness: ProcessFairness = {
      enabled: own.filter((_, index) => isWeaklyFair(kinds[index]!)),
      isBusy: kinds.some(({ kind }) => kind === "notice"),
      isDown: life !== "up",
      isTraitor: life === "traitor",
    };
    this.#fairness.set(state, fairness);
    return fairness;
  }

  /** Records the messages that a step sends to processes that have not stopped. */
  #cause(event: number, choice: number): void {
    const local = this.#local;
    const row = local.row(this.#state[atNodes + local.nodeOf(event)]!, event);
    const outcome = local.rowFirst.at(row) + Math.floor(choice / modeCount);
    const at = local.sendsAt.at(outcome);
    for (let index = at; index < at + local.sendsCount.at(outcome); index++) {
      const message = local.sends.at(index);
      const receiver = this.#state[atNodes + local.receiver.at(message) - 1]!;
      if (local.stopped.at(receiver) !== 1) this.#caused.push(message);
    }
  }
}
