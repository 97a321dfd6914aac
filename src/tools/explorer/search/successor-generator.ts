import { assert } from "../../../model/index.ts";
import type { Violation } from "../properties/monitor.ts";
import { atBudget, atHigh, atLow, atMonitor, atNodes, atNumber } from "../states/state-layout.ts";
import type { NetworkDraft } from "../steps/network-draft.ts";
import { modeCount, normalMode } from "../steps/step-modes.ts";
import type { Preemptions } from "./preemptions.ts";
import type { SearchInput } from "./search-input.ts";
import type { SearchStatus } from "./search-status.ts";
import type { StateStore } from "./state-store.ts";
import type { SuccessorNetwork } from "./successor-network.ts";

/**
 * Applies single steps to the current state. For each outcome it updates the fingerprint by the atoms that changed,
 * checks the properties, and stores the successor if it is new.
 */
export class SuccessorGenerator {
  /** A copy of the current state's record. The original may be overwritten as the frontier grows. */
  state: Int32Array = new Int32Array(256);
  readonly #in: SearchInput;
  readonly #status: SearchStatus;
  readonly #store: StateStore;
  readonly #network: SuccessorNetwork;
  readonly #draft: NetworkDraft;
  readonly #preemptions: Preemptions | null;
  /** Whether a process of the current state has stopped, so that messages to it must be dropped. */
  #anyStopped = false;

  constructor(
    input: SearchInput,
    status: SearchStatus,
    store: StateStore,
    network: SuccessorNetwork,
    preemptions: Preemptions | null,
  ) {
    this.#in = input;
    this.#status = status;
    this.#store = store;
    this.#network = network;
    this.#draft = network.draft;
    this.#preemptions = preemptions;
  }

  /** Copies the record at `data[from]` and makes it the current state. */
  load(data: Int32Array, from: number, length: number, anyStopped: boolean): void {
    if (this.state.length < length) this.state = new Int32Array(length * 2);
    const { state } = this;
    for (let index = 0; index < length; index++) state[index] = data[from + index]!;
    this.#anyStopped = anyStopped;
  }

  /**
   * Takes every outcome of an event at a node. `item` is the network item that it consumes, or 0 for none. `spent` is
   * the budget atom after the step.
   */
  take(node: number, event: number, item: number, spent: number, mode: number): void {
    const budget = this.#preemptions === null ? spent : this.#in.budgets.withLastProcess(spent, node);
    const { local, atoms, network, prunesNoOps } = this.#in;
    const state = this.state;
    const before = state[atNodes + node]!;
    const row = local.row(before, event);
    this.#in.symmetry?.learnRow(before, event, row);
    this.#in.reduction?.take(row);
    const first = local.rowFirst.data[row]!;
    const end = first + local.rowCount.data[row]!;
    const keepsEverySend = this.#in.reduction === null && this.#in.environment === null;
    const isSimple = keepsEverySend && network === "multiset" && mode === normalMode && !this.#anyStopped;
    for (let outcome = first; outcome < end; outcome++) {
      const to = local.to.data[outcome]!;
      const sends = local.sendsCount.data[outcome]!;
      const observed = local.observed.data[outcome]!;
      const changesNothing = to === before && sends === 0 && observed === 0 && local.thrown.data[outcome] === 0;
      // On an ordered network, even a delivery without effect advances the queue.
      if (changesNothing && prunesNoOps && (item === 0 || network !== "ordered")) {
        this.#status.noOps++;
        continue;
      }
      this.#status.generated++;
      const choice = (outcome - first) * modeCount + mode;
      if (local.thrown.data[outcome] !== 0) {
        this.#throws(local.thrown.data[outcome]!, event, choice);
        continue;
      }
      const stops = local.stopped.data[to] === 1;
      // In the simple case, the transition table gives the change of the fingerprint. The successor's network is then
      // built only if the successor turns out to be new.
      const isIncremental = isSimple && !stops;
      let low: number;
      let high: number;
      if (isIncremental) {
        low = (state[atLow]! + local.low.data[outcome]! - atoms.low.data[before]!) | 0;
        high = (state[atHigh]! + local.high.data[outcome]! - atoms.high.data[before]!) | 0;
        if (item !== 0) {
          low = (low - atoms.low.data[item]!) | 0;
          high = (high - atoms.high.data[item]!) | 0;
        }
      } else {
        this.#network.step(state, node, item, outcome, mode, stops);
        low = (state[atLow]! + this.#draft.low + atoms.low.data[to]! - atoms.low.data[before]!) | 0;
        high = (state[atHigh]! + this.#draft.high + atoms.high.data[to]! - atoms.high.data[before]!) | 0;
      }
      this.#arrive(node, to, low, high, budget, observed, event, choice, isIncremental ? outcome : -1, item);
    }
  }

  /** Takes a step in which no process moves: a message is lost, or a partition starts or heals. */
  takeNetworkStep(item: number, event: number, budget: number, choice: number): void {
    const draft = this.#draft;
    this.#network.load(this.state);
    if (item !== 0) draft.take(item);
    this.#status.generated++;
    const low = (this.state[atLow]! + draft.low) | 0;
    const high = (this.state[atHigh]! + draft.high) | 0;
    this.#arrive(-1, 0, low, high, budget, 0, event, choice, -1, 0);
  }

  /** Passes violations to the caller of the search, which decides whether to stop. */
  reportViolations(found: readonly Violation[], parent: number, event: number, choice: number): void {
    assert(found.length > 0, "a violation has a property");
    if (!this.#in.onViolation(found, parent, event, choice)) return;
    this.#status.stop("violation");
  }

  /**
   * Completes a successor: applies the budgets and the monitor to its fingerprint, and stores it if it is new. If
   * `deferredOutcome` is not -1, the successor's network has not been built yet, and is built from that outcome when
   * needed.
   */
  #arrive(
    node: number,
    to: number,
    lowBefore: number,
    highBefore: number,
    budget: number,
    observed: number,
    event: number,
    choice: number,
    deferredOutcome: number,
    item: number,
  ): void {
    const { atoms, monitor } = this.#in;
    const state = this.state;
    let low = lowBefore;
    let high = highBefore;
    let monitorState = state[atMonitor]!;
    if (budget !== state[atBudget]) {
      low = (low + atoms.low.data[budget]! - atoms.low.data[state[atBudget]!]!) | 0;
      high = (high + atoms.high.data[budget]! - atoms.high.data[state[atBudget]!]!) | 0;
    }
    if (observed !== 0) {
      const row = monitor.next(monitorState, observed);
      this.#in.symmetry?.learnMonitorRow(monitorState, observed, row);
      if (monitor.violations(row).length > 0)
        this.reportViolations(monitor.violations(row), state[atNumber]!, event, choice);
      monitorState = monitor.to(row);
    }
    if (monitor.inspects) monitorState = this.#inspect(monitorState, node, to, event, choice);
    if (monitorState !== state[atMonitor]) {
      low = (low + atoms.low.data[monitorState]! - atoms.low.data[state[atMonitor]!]!) | 0;
      high = (high + atoms.high.data[monitorState]! - atoms.high.data[state[atMonitor]!]!) | 0;
    }
    this.#in.edges?.arrive(low, high, event, choice);
    if (this.#store.visited.full) {
      this.#status.stop("memory");
      return;
    }
    if (this.#in.symmetry === null) {
      const isNew = this.#store.visited.add(low, high);
      if (!isNew) return;
      if (deferredOutcome >= 0) this.#network.simpleStep(state, deferredOutcome, item);
    } else {
      if (deferredOutcome >= 0) this.#network.simpleStep(state, deferredOutcome, item);
      const before = node < 0 ? 0 : state[atNodes + node]!;
      if (node >= 0) state[atNodes + node] = to;
      const isNew = this.#store.markVisited(state, atNodes, low, high, budget, monitorState);
      if (node >= 0) state[atNodes + node] = before;
      if (!isNew) return;
    }
    this.#store.paths.add(state[atNumber]!, event, choice);
    const isDeferred = this.#preemptions?.isPreemption(state, budget) === true;
    this.#store.enqueue(state, node, to, low, high, budget, monitorState, isDeferred);
  }

  #inspect(monitorState: number, node: number, to: number, event: number, choice: number): number {
    const { nodes, monitor, inspect } = this.#in;
    const locals = Array.from(this.state.subarray(atNodes, atNodes + nodes));
    if (node >= 0) locals[node] = to;
    const { to: after, violations } = monitor.inspect(monitorState, locals.join(), inspect(locals));
    if (violations.length > 0) this.reportViolations(violations, this.state[atNumber]!, event, choice);
    return after;
  }

  #throws(error: number, event: number, choice: number): void {
    const clause = this.#in.local.errors[error - 1]!;
    this.reportViolations([{ property: -1, clause }], this.state[atNumber]!, event, choice);
  }
}
