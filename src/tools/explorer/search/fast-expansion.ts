import type { Violation } from "../properties/monitor.ts";
import type { FingerprintTable } from "../states/fingerprint-table.ts";
import type { Frontier } from "../states/frontier.ts";
import { IntBuffer } from "../states/int-buffer.ts";
import type { Paths } from "../states/paths.ts";
import { atBudget, atDepth, atHigh, atLow, atMonitor, atNodes, atNumber } from "../states/state-layout.ts";
import {
  classBits,
  noOpRow,
  outcomeHigh,
  outcomeLow,
  outcomeObserved,
  outcomeOwnHigh,
  outcomeOwnLow,
  outcomeSendsAt,
  outcomeSendsCount,
  outcomeSize,
  outcomeTo,
  terminalRow,
} from "../steps/local-transitions.ts";
import { modeCount } from "../steps/step-modes.ts";
import { IgnoredMessages } from "./ignored-messages.ts";
import type { SearchInput } from "./search-input.ts";
import type { SearchStatus } from "./search-status.ts";
import type { StateStore } from "./state-store.ts";

// The layout of a buffered step, whose successor has not been looked up yet.
const stepLow = 0;
const stepHigh = 1;
const stepNode = 2;
const stepTo = 3;
const stepBudget = 4;
const stepMonitor = 5;
const stepEvent = 6;
const stepChoice = 7;
/** For a delivery, the index of the message among the network items, else -1. */
const stepPlace = 8;
const stepOutcome = 9;
/** The offset of the source state's record. */
const stepFrom = 10;
const stepSize = 11;

/** The number of steps per batch of lookups. */
const batchSize = 96;

/** The cases that the fast path hands back to the search. */
export interface FastPathHost {
  /**
   * Takes a step that may throw or stop its process, from the record at `data[from]`. Returns true to stop the search.
   */
  takeTerminal(data: Int32Array, from: number, node: number, event: number, item: number, budget: number): boolean;
  /** Reports a violation. Returns true to stop the search. */
  onViolation(found: readonly Violation[], parent: number, event: number, choice: number): boolean;
}

/**
 * The fast path for the most common search: breadth-first on an unordered network, with no reduction, no explicit
 * network faults and no hooks. It computes each successor's fingerprint incrementally and buffers the step. `flush`
 * then looks up a whole batch, so that the cache misses in the visited set overlap, and builds records only for new
 * states.
 */
export class FastExpansion {
  /** Whether the visited set had no room for a new state. */
  isFull = false;
  /** Accumulates the prefetched words, so that the compiler cannot remove the reads. */
  touched = 0;
  readonly #in: SearchInput;
  readonly #visited: FingerprintTable;
  readonly #frontier: Frontier;
  readonly #paths: Paths;
  readonly #status: SearchStatus;
  readonly #host: FastPathHost;
  /** Added to the status by each `flush`. */
  #generated = 0;
  #noOps = 0;
  readonly #isSet: boolean;
  readonly #steps: IntBuffer = new IntBuffer(stepSize << 6);
  /** The buffer that holds the state being expanded, at offset `#from`. */
  #state: Int32Array = new Int32Array(0);
  #from = 0;
  #isOver = false;
  readonly #ignored = new IgnoredMessages();

  constructor(input: SearchInput, store: StateStore, status: SearchStatus, host: FastPathHost) {
    this.#in = input;
    this.#visited = store.visited;
    this.#frontier = store.frontier;
    this.#paths = store.paths;
    this.#status = status;
    this.#host = host;
    this.#isSet = input.network === "set";
  }

  /** Whether the options allow the fast path. States with a stopped process still need the general one. */
  static supports(input: SearchInput): boolean {
    const { order, network, loses, duplicates, symmetry, reduction, environment, edges, onNew, endsAt, prunesNoOps } =
      input;
    const extras = [symmetry, reduction, environment, edges, onNew, endsAt];
    const isUnordered = order === "breadth-first" && network !== "ordered";
    return isUnordered && prunesNoOps && !loses && !duplicates && extras.every((extra) => extra === null);
  }

  /** Takes all steps of a state. Its record must stay in place until the next `flush`. */
  expand(data: Int32Array, from: number): void {
    const { nodes, local } = this.#in;
    this.#state = data;
    this.#from = from;
    const first = from + atNodes + nodes + 1;
    this.#deliveries(first, data[first - 1]!);
    for (let node = 0; node < nodes && !this.#isOver; node++) {
      const here = data[from + atNodes + node]!;
      const at = local.ownOf(here);
      const count = local.ownCount.data[here]!;
      if (count > 0) this.#localSteps(node, at, count);
    }
    if (this.#steps.length >= batchSize * stepSize) this.flush();
  }

  #deliveries(first: number, count: number): void {
    const { local } = this.#in;
    const { data: receivers } = local.receiver;
    const state = this.#state;
    const from = this.#from;
    const budget = state[from + atBudget]!;
    let previous = -1;
    for (let place = 0; place < count; place++) {
      const item = state[first + place]!;
      // Equal messages are adjacent and give the same step.
      if (item === previous) continue;
      previous = item;
      const node = receivers[item]! - 1;
      const here = state[from + atNodes + node]!;
      if (this.#ignored.has(here, item) === 1) {
        this.#noOps++;
        continue;
      }
      const classified = local.classifiedRow(here, item);
      const rowClass = classified & ((1 << classBits) - 1);
      if (rowClass === noOpRow) {
        this.#noOps++;
        this.#ignored.add(node, here, item);
      } else if (rowClass === terminalRow)
        this.#isOver = this.#host.takeTerminal(state, from, node, item, item, budget);
      else this.#take(node, item, classified >> classBits, budget, place);
      if (this.#isOver) return;
    }
  }

  #localSteps(node: number, at: number, count: number): void {
    const { local, budgets } = this.#in;
    const state = this.#state;
    const from = this.#from;
    const here = state[from + atNodes + node]!;
    for (let index = at; index < at + count; index++) {
      const event = local.own.data[index]!;
      const left = budgets.after(state[from + atBudget]!, local.cost.data[event]!);
      if (left === 0) continue;
      const classified = local.classifiedRow(here, event);
      const rowClass = classified & ((1 << classBits) - 1);
      if (rowClass === noOpRow) this.#noOps++;
      else if (rowClass === terminalRow) this.#isOver = this.#host.takeTerminal(state, from, node, event, 0, left);
      else this.#take(node, event, classified >> classBits, left, -1);
      if (this.#isOver) return;
    }
  }

  #take(node: number, event: number, row: number, budget: number, place: number): void {
    const { local, atoms } = this.#in;
    const state = this.#state;
    const from = this.#from;
    const before = state[from + atNodes + node]!;
    const first = local.rowFirst.data[row]!;
    const end = first + local.rowCount.data[row]!;
    const { data: packed } = local.packed;
    let low = state[from + atLow]!;
    let high = state[from + atHigh]!;
    if (place >= 0 && !this.#isSet) {
      low = (low - atoms.low.data[event]!) | 0;
      high = (high - atoms.high.data[event]!) | 0;
    }
    if (budget !== state[from + atBudget]) {
      low = (low + atoms.low.data[budget]! - atoms.low.data[state[from + atBudget]!]!) | 0;
      high = (high + atoms.high.data[budget]! - atoms.high.data[state[from + atBudget]!]!) | 0;
    }
    for (let outcome = first; outcome < end; outcome++) {
      const at = outcome * outcomeSize;
      const to = packed[at + outcomeTo]!;
      const observed = packed[at + outcomeObserved]!;
      if (to === before && observed === 0 && packed[at + outcomeSendsCount] === 0) {
        this.#noOps++;
        continue;
      }
      this.#generated++;
      const choice = (outcome - first) * modeCount;
      const step = this.#steps.length;
      this.#steps.reserve(stepSize);
      const { data: steps } = this.#steps;
      steps[step + stepNode] = node;
      steps[step + stepTo] = to;
      steps[step + stepBudget] = budget;
      steps[step + stepEvent] = event;
      steps[step + stepChoice] = choice;
      steps[step + stepPlace] = place;
      steps[step + stepOutcome] = at;
      steps[step + stepFrom] = from;
      if (this.#isSet) {
        steps[step + stepLow] = (low + packed[at + outcomeOwnLow]!) | 0;
        steps[step + stepHigh] = (high + packed[at + outcomeOwnHigh]!) | 0;
        this.#addUnsent(step, at);
      } else {
        steps[step + stepLow] = (low + packed[at + outcomeLow]!) | 0;
        steps[step + stepHigh] = (high + packed[at + outcomeHigh]!) | 0;
      }
      steps[step + stepMonitor] = state[from + atMonitor]!;
      this.#steps.length = step + stepSize;
      if (observed !== 0) this.#advanceMonitor(step, observed, event, choice);
      if (this.#isOver) return;
    }
  }

  /** On a set network, adds to the fingerprint only the sent messages that are not in the set yet. */
  #addUnsent(step: number, outcome: number): void {
    const { local, atoms } = this.#in;
    const { data: steps } = this.#steps;
    const from = local.packed.data[outcome + outcomeSendsAt]!;
    const end = from + local.packed.data[outcome + outcomeSendsCount]!;
    for (let at = from; at < end; at++) {
      const message = local.sends.data[at]!;
      if (this.#isInNetwork(message) || this.#isAmong(message, from, at)) continue;
      steps[step + stepLow] = (steps[step + stepLow]! + atoms.low.data[message]!) | 0;
      steps[step + stepHigh] = (steps[step + stepHigh]! + atoms.high.data[message]!) | 0;
    }
  }

  #isInNetwork(message: number): boolean {
    const state = this.#state;
    const first = this.#from + atNodes + this.#in.nodes + 1;
    const end = first + state[first - 1]!;
    for (let at = first; at < end; at++) if (state[at]! >= message) return state[at] === message;
    return false;
  }

  #isAmong(message: number, from: number, end: number): boolean {
    const { data } = this.#in.local.sends;
    for (let at = from; at < end; at++) if (data[at] === message) return true;
    return false;
  }

  /** Advances the monitor over a step's observed events. */
  #advanceMonitor(step: number, observed: number, event: number, choice: number): void {
    const { monitor, atoms } = this.#in;
    const { data: steps } = this.#steps;
    const before = this.#state[this.#from + atMonitor]!;
    const row = monitor.next(before, observed);
    if (monitor.violations(row).length > 0)
      this.#isOver = this.#host.onViolation(
        monitor.violations(row),
        this.#state[this.#from + atNumber]!,
        event,
        choice,
      );
    const after = monitor.to(row);
    if (after === before) return;
    steps[step + stepMonitor] = after;
    steps[step + stepLow] = (steps[step + stepLow]! + atoms.low.data[after]! - atoms.low.data[before]!) | 0;
    steps[step + stepHigh] = (steps[step + stepHigh]! + atoms.high.data[after]! - atoms.high.data[before]!) | 0;
  }

  // --- storing new states ---

  /** Looks up the buffered successors and stores those that are new. */
  flush(): void {
    const visited = this.#visited;
    const { data: steps, length } = this.#steps;
    this.#steps.length = 0;
    this.#status.generated += this.#generated;
    this.#status.noOps += this.#noOps;
    this.#generated = 0;
    this.#noOps = 0;
    let touched = 0;
    for (let step = 0; step < length; step += stepSize)
      touched |= visited.touch(steps[step + stepLow]!, steps[step + stepHigh]!);
    this.touched |= touched;
    for (let step = 0; step < length; step += stepSize) {
      if (visited.full) {
        this.isFull = true;
        return;
      }
      const isNew = visited.add(steps[step + stepLow]!, steps[step + stepHigh]!);
      if (isNew) this.#write(steps, step);
    }
  }

  #write(steps: Int32Array, step: number): void {
    const { nodes, local } = this.#in;
    const state = this.#state;
    const from = steps[step + stepFrom]!;
    const head = atNodes + nodes + 1;
    const before = state[from + head - 1]!;
    const outcome = steps[step + stepOutcome]!;
    const sends = local.packed.data[outcome + outcomeSendsCount]!;
    const at = this.#frontier.begin(head + before + sends);
    const { data } = this.#frontier;
    for (let index = atNodes; index < head; index++) data[at + index] = state[from + index]!;
    data[at + atLow] = steps[step + stepLow]!;
    data[at + atHigh] = steps[step + stepHigh]!;
    data[at + atNumber] = this.#visited.size - 1;
    data[at + atDepth] = state[from + atDepth]! + 1;
    data[at + atBudget] = steps[step + stepBudget]!;
    data[at + atMonitor] = steps[step + stepMonitor]!;
    data[at + atNodes + steps[step + stepNode]!] = steps[step + stepTo]!;
    const place = this.#isSet ? -1 : steps[step + stepPlace]!;
    const end = head + before;
    const skipped = place < 0 ? end : head + place;
    for (let index = head; index < skipped; index++) data[at + index] = state[from + index]!;
    for (let index = skipped + 1; index < end; index++) data[at + index - 1] = state[from + index]!;
    let count = place < 0 ? before : before - 1;
    const sent = local.packed.data[outcome + outcomeSendsAt]!;
    for (let index = sent; index < sent + sends; index++)
      count = this.#insert(data, at + head, count, local.sends.data[index]!);
    data[at + head - 1] = count;
    this.#frontier.end(at, head + count);
    this.#paths.add(state[from + atNumber]!, steps[step + stepEvent]!, steps[step + stepChoice]!);
  }

  /** Inserts a message into the sorted network items of a record, and returns their new count. */
  #insert(data: Int32Array, first: number, count: number, message: number): number {
    let at = first + count;
    while (at > first && data[at - 1]! > message) at--;
    if (this.#isSet && at > first && data[at - 1] === message) return count;
    for (let index = first + count; index > at; index--) data[index] = data[index - 1]!;
    data[at] = message;
    return count + 1;
  }
}
