import type { Paths } from "../states/paths.ts";
import { atDepth, atNodes } from "../states/state-layout.ts";
import { normalMode } from "../steps/step-modes.ts";
import { FastExpansion, type FastPathHost } from "./fast-expansion.ts";
import { GeneralExpansion } from "./general-expansion.ts";
import { Preemptions } from "./preemptions.ts";
import type { SearchInput } from "./search-input.ts";
import { type Cut, SearchStatus } from "./search-status.ts";
import { StateStore } from "./state-store.ts";
import { SuccessorGenerator } from "./successor-generator.ts";
import { SuccessorNetwork } from "./successor-network.ts";

/** The limits are checked after this many expansions. */
const expansionsPerCheck = 512;
/**
 * The limits are also checked after this many calls of protocol or property code, which are much slower than table
 * lookups.
 */
const callsPerCheck = 64;

/**
 * Explicit-state search. It takes a state from the frontier, generates its successors, and adds to the frontier those
 * whose fingerprint is not in the visited set. It ends when the frontier is empty, a limit is reached, or a hook stops
 * it. This class runs that loop and picks one of two ways to expand each state: `FastExpansion` or `GeneralExpansion`.
 */
export class Search {
  /** The greatest depth of a state taken from the frontier. */
  depth = 0;
  readonly #in: SearchInput;
  readonly #status = new SearchStatus();
  readonly #store: StateStore;
  readonly #successors: SuccessorGenerator;
  readonly #general: GeneralExpansion;
  /** Null if the options rule out the fast path. */
  readonly #fast: FastExpansion | null;
  #hitDepthMax = false;
  /** The offset in `frontier.taken` of the last state taken. */
  #lastAt = 0;
  /** The size of the current breadth-first level, and the number of states that were expanded before it. */
  #levelStates = 0;
  #expandedBeforeLevel = 0;

  constructor(input: SearchInput) {
    const status = this.#status;
    const network = new SuccessorNetwork(input);
    const messageOf = (item: number): number => network.draft.messageOf(item);
    const preemptions = input.order === "few interruptions first" ? new Preemptions(input, messageOf) : null;
    const store = new StateStore(input, status, network);
    const successors = new SuccessorGenerator(input, status, store, network, preemptions);
    this.#in = input;
    this.#store = store;
    this.#successors = successors;
    this.#general = new GeneralExpansion(input, { status, store, successors, preemptions, messageOf });
    this.#fast = FastExpansion.supports(input) ? new FastExpansion(input, store, status, this.#fastHost()) : null;
  }

  #fastHost(): FastPathHost {
    const head = atNodes + this.#in.nodes + 1;
    return {
      takeTerminal: (data, from, node, event, item, budget) => {
        this.#successors.load(data, from, head + data[from + head - 1]!, false);
        this.#successors.take(node, event, item, budget, normalMode);
        return this.#status.isOver;
      },
      onViolation: (found, parent, event, choice) => {
        this.#successors.reportViolations(found, parent, event, choice);
        return this.#status.isOver;
      },
    };
  }

  get cut(): Cut | null {
    return this.#status.cut;
  }

  get generated(): number {
    return this.#status.generated;
  }

  get noOps(): number {
    return this.#status.noOps;
  }

  get standsFor(): number {
    return this.#status.standsFor;
  }

  get standsForSteps(): number {
    return this.#status.standsForSteps;
  }

  get distinct(): number {
    return this.#store.visited.size;
  }

  /** States that were found but not expanded. */
  get open(): number {
    return this.distinct - this.#status.expanded;
  }

  get paths(): Paths {
    return this.#store.paths;
  }

  /** Memory used by the tables. */
  get bytes(): number {
    const { local, monitor } = this.#in;
    return this.#store.bytes + local.bytes + monitor.bytes;
  }

  /** The size of the last level and how many of its states were expanded. Null unless the search is breadth-first. */
  get lastLevel(): { readonly states: number; readonly taken: number } | null {
    if (this.#in.order !== "breadth-first") return null;
    return { states: this.#levelStates, taken: this.#status.expanded - this.#expandedBeforeLevel };
  }

  /** Adds an initial state, given by its atoms. */
  addInitial(locals: readonly number[], monitor: number, budget: number, messages: readonly number[]): void {
    this.#store.addInitial(locals, monitor, budget, messages);
  }

  /** Adds a record from another search as an initial state. */
  addRecord(record: Int32Array): void {
    this.#store.addRecord(record);
  }

  /** The record of the last state taken from the frontier, or null if no state was expanded. */
  lastRecord(): Int32Array | null {
    if (this.#status.expanded === 0) return null;
    // In breadth-first order, the record is still in the frontier's queue. In the other orders the frontier is a stack,
    // which may have overwritten the record, so use the successor generator's copy.
    const isQueue = this.#in.order === "breadth-first";
    const data = isQueue ? this.#store.frontier.taken : this.#successors.state;
    const at = isQueue ? this.#lastAt : 0;
    const head = atNodes + this.#in.nodes + 1;
    return data.subarray(at, at + head + data[at + head - 1]!);
  }

  /** Ends the search before it runs. */
  stop(cut: Cut): void {
    this.#status.stop(cut);
  }

  /** Searches until the frontier is empty or `cut` is set. */
  run(): void {
    const status = this.#status;
    const { frontier } = this.#store;
    const { local, monitor, symmetry } = this.#in;
    for (let count = 0, callsMax = 0; !status.isOver; count++) {
      const checks = count % expansionsPerCheck === 0 || frontier.beginsLevel || local.calls + monitor.size > callsMax;
      if (checks) {
        callsMax = local.calls + monitor.size + callsPerCheck;
        this.#flush();
      }
      if (frontier.isEmpty || (checks && this.#checkLimits())) break;
      if (frontier.beginsLevel) {
        this.#levelStates = this.open;
        this.#expandedBeforeLevel = status.expanded;
      }
      this.#expandNext();
    }
    if (status.cut === null && this.#hitDepthMax) status.cut = "depth";
    if (local.refusal !== null) status.cut = "refusal";
    if ((symmetry?.refusal ?? null) !== null) status.cut = "asymmetry";
  }

  /** Stores the successors that the fast path has buffered. */
  #flush(): void {
    const fast = this.#fast;
    if (fast === null) return;
    fast.flush();
    if (fast.isFull) this.#status.stop("memory");
  }

  /** Reports progress, and returns true if the search must stop. */
  #checkLimits(): boolean {
    const status = this.#status;
    const { statesMax, bytesMax, expired, progress, edges, local } = this.#in;
    progress?.(this.distinct, status.generated, this.open);
    if (local.hasTooManyDraws) status.cut = "refusal";
    else if (this.distinct >= statesMax) status.cut = "states";
    else if (Math.max(this.bytes, edges?.bytes ?? 0) >= bytesMax || this.#store.visited.full) status.cut = "memory";
    else if (expired()) status.cut = "time";
    return status.cut !== null;
  }

  #expandNext(): void {
    const { frontier } = this.#store;
    const at = frontier.take();
    const { taken: data, length } = frontier;
    const { nodes, local, depthMax, monitor } = this.#in;
    const depth = data[at + atDepth]!;
    if (depth > this.depth) this.depth = depth;
    if (depth < depthMax) this.#status.expanded++;
    this.#lastAt = at;
    let anyStopped = false;
    for (let node = 0; local.anyStopped && node < nodes; node++)
      if (local.stopped.data[data[at + atNodes + node]!] === 1) anyStopped = true;
    if (this.#fast !== null && depth < depthMax && !anyStopped && !monitor.inspects) return this.#fast.expand(data, at);
    this.#successors.load(data, at, length, anyStopped);
    if (this.#in.endsAt?.(this.#successors.state) === true) this.#status.stop("goal");
    else if (depth < depthMax) this.#general.expand();
    else this.#hitDepthMax = true;
  }
}
