import { FingerprintTable } from "../states/fingerprint-table.ts";
import { Frontier } from "../states/frontier.ts";
import { IntBuffer } from "../states/int-buffer.ts";
import { Paths } from "../states/paths.ts";
import { atBudget, atDepth, atHigh, atLow, atMonitor, atNodes, atNumber } from "../states/state-layout.ts";
import type { NetworkDraft } from "../steps/network-draft.ts";
import type { SearchInput } from "./search-input.ts";
import type { SearchStatus } from "./search-status.ts";
import type { SuccessorNetwork } from "./successor-network.ts";

const noItems = new Int32Array(0);

/**
 * The states that a search has found. Every state keeps a fingerprint and a parent pointer. Its full record exists only
 * while it is in the frontier.
 */
export class StateStore {
  readonly visited: FingerprintTable;
  readonly frontier: Frontier;
  readonly paths: Paths = new Paths();
  readonly #in: SearchInput;
  readonly #status: SearchStatus;
  readonly #network: SuccessorNetwork;
  readonly #draft: NetworkDraft;
  /** With symmetry, by state number: the size of its orbit. */
  readonly #orbits = new IntBuffer();

  constructor(input: SearchInput, status: SearchStatus, network: SuccessorNetwork) {
    this.visited = new FingerprintTable(input.bytesMax);
    this.frontier = new Frontier(input.order !== "breadth-first");
    this.#in = input;
    this.#status = status;
    this.#network = network;
    this.#draft = network.draft;
  }

  get bytes(): number {
    return this.visited.bytes + this.paths.bytes + this.frontier.bytes;
  }

  /** The size of a state's orbit. Only defined with symmetry. */
  orbitOf(number: number): number {
    return this.#orbits.at(number);
  }

  /** Adds an initial state, unless it is already known. */
  addInitial(locals: readonly number[], monitor: number, budget: number, messages: readonly number[]): void {
    const { low, high } = this.#in.atoms;
    const draft = this.#draft;
    draft.load(noItems, 0, 0);
    for (const message of messages) {
      const there = locals[this.#in.local.receiver.at(message) - 1]!;
      if (this.#in.local.stopped.at(there) !== 1 && !this.#network.isDead(there, message)) draft.send(message);
    }
    let sumLow = draft.low;
    let sumHigh = draft.high;
    for (const atom of [...locals, monitor, budget]) {
      sumLow = (sumLow + low.at(atom)) | 0;
      sumHigh = (sumHigh + high.at(atom)) | 0;
    }
    this.#status.generated++;
    this.#status.standsForSteps++;
    this.#in.edges?.numberOf(sumLow, sumHigh);
    if (!this.markVisited(Int32Array.from(locals), 0, sumLow, sumHigh, budget, monitor)) return;
    this.paths.begin();
    const at = this.frontier.begin(atNodes + locals.length + 1 + draft.count);
    const { data } = this.frontier;
    data.set([sumLow, sumHigh, this.visited.size - 1, 0, budget, monitor, ...locals, draft.count], at);
    data.set(draft.items.subarray(0, draft.count), at + atNodes + locals.length + 1);
    this.frontier.end(at, atNodes + locals.length + 1 + draft.count);
  }

  /** Adds a record from another search as an initial state. */
  addRecord(record: Int32Array): void {
    const { nodes } = this.#in;
    const first = atNodes + nodes + 1;
    this.#draft.load(record, first, record[atNodes + nodes]!);
    const low = record[atLow]!;
    const high = record[atHigh]!;
    const budget = record[atBudget]!;
    const monitor = record[atMonitor]!;
    if (!this.markVisited(record, atNodes, low, high, budget, monitor)) return;
    this.paths.begin();
    const at = this.frontier.begin(record.length);
    const { data } = this.frontier;
    data.set(record, at);
    data[at + atNumber] = this.visited.size - 1;
    data[at + atDepth] = 0;
    this.frontier.end(at, record.length);
  }

  /**
   * Adds a state to the visited set and returns true if it is new. With symmetry, it adds the canonical fingerprint of
   * the state's orbit instead. The `NetworkDraft` must then hold the state's network.
   */
  markVisited(
    locals: Int32Array,
    from: number,
    low: number,
    high: number,
    budget: number,
    monitorState: number,
  ): boolean {
    const { symmetry, nodes, atoms } = this.#in;
    if (symmetry === null) return this.visited.add(low, high);
    symmetry.fingerprint(locals, from, nodes, monitorState, this.#draft.items, this.#draft.count);
    if (symmetry.refusal !== null) {
      this.#status.stop("asymmetry");
      return false;
    }
    const isNew = this.visited.add(
      (symmetry.low + atoms.low.data[budget]!) | 0,
      (symmetry.high + atoms.high.data[budget]!) | 0,
    );
    if (isNew) {
      this.#orbits.push(symmetry.orbit);
      this.#status.standsFor += symmetry.orbit;
    }
    return isNew;
  }

  /**
   * Adds a new successor of `state` to the frontier. In the successor, process `node` (-1 for none) has the local state
   * `to`, and the network is the one in the `NetworkDraft`.
   */
  enqueue(
    state: Int32Array,
    node: number,
    to: number,
    low: number,
    high: number,
    budget: number,
    monitorState: number,
    isDeferred: boolean,
  ): void {
    const { nodes } = this.#in;
    const draft = this.#draft;
    const length = atNodes + nodes + 1 + draft.count;
    const at = this.frontier.begin(length, isDeferred);
    const { data } = this.frontier;
    data[at + atLow] = low;
    data[at + atHigh] = high;
    data[at + atNumber] = this.visited.size - 1;
    data[at + atDepth] = state[atDepth]! + 1;
    data[at + atBudget] = budget;
    data[at + atMonitor] = monitorState;
    for (let index = 0; index < nodes; index++) data[at + atNodes + index] = state[atNodes + index]!;
    if (node >= 0) data[at + atNodes + node] = to;
    data[at + atNodes + nodes] = draft.count;
    const first = at + atNodes + nodes + 1;
    for (let index = 0; index < draft.count; index++) data[first + index] = draft.items[index]!;
    this.frontier.end(at, length);
    const action = this.#in.onNew?.(data.subarray(at, at + length)) ?? "keep";
    if (action === "keep") return;
    if (action === "skip") {
      this.frontier.dropLast(length);
      this.#status.expanded++;
      return;
    }
    this.#status.stop("goal");
  }
}
