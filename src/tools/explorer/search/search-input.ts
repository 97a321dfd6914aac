import type { Inspection } from "../../checkers/index.ts";
import type { BudgetTable } from "../faults/budgets.ts";
import type { Environment } from "../faults/environment.ts";
import type { LassoGraph } from "../liveness/lasso-graph.ts";
import type { Monitor, Violation } from "../properties/monitor.ts";
import type { ReductionHooks } from "../reductions/reduction.ts";
import type { Symmetry } from "../reductions/symmetry.ts";
import type { Atoms } from "../states/atoms.ts";
import type { LocalTransitions } from "../steps/local-transitions.ts";
import type { NetworkKind } from "../steps/network-draft.ts";

/** The tables, limits and hooks of one search. */
export interface SearchInput {
  readonly nodes: number;
  readonly atoms: Atoms;
  readonly local: LocalTransitions;
  readonly monitor: Monitor;
  readonly budgets: BudgetTable;
  readonly network: NetworkKind;
  readonly order: "breadth-first" | "depth-first" | "few interruptions first";
  readonly prunesNoOps: boolean;
  readonly depthMax: number;
  readonly statesMax: number;
  readonly bytesMax: number;
  readonly expired: () => boolean;
  readonly progress: ((distinct: number, generated: number, open: number) => void) | undefined;
  /** Whether message loss is an explicit step. Otherwise a lost message is one that stays undelivered. */
  readonly loses: boolean;
  /** Whether a message may be delivered and also stay in the network. */
  readonly duplicates: boolean;
  /** Gives invariants read access to the nodes of a state. */
  readonly inspect: (locals: readonly number[]) => Inspection;
  readonly symmetry: Symmetry | null;
  readonly reduction: ReductionHooks | null;
  readonly environment: Environment | null;
  /**
   * Called with the record of each new state. It can keep the state, exclude it from the frontier, or stop the search.
   */
  readonly onNew: ((record: Int32Array) => "keep" | "skip" | "stop") | null;
  /** Called before a state is expanded. Returning true stops the search. */
  readonly endsAt: ((record: Int32Array) => boolean) | null;
  /** If set, receives every transition, including those to states that were already visited. */
  readonly edges: LassoGraph | null;
  /** Called on a violation. Returning true stops the search. */
  readonly onViolation: (found: readonly Violation[], parent: number, event: number, choice: number) => boolean;
}
