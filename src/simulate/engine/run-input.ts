import type { Parameters } from "../../check/index.ts";
import {
  type Choices,
  type DiskImage,
  type EventId,
  type NodeId,
  type SystemModel,
  type Trace,
  type TraceHeader,
  traceFormat,
  traceVersion,
} from "../../model/index.ts";
import type { Fault } from "../faults/fault.ts";
import type { Dials } from "../scenario/dials.ts";
import type { Setup } from "../scenario/scenario.ts";
import type { Agenda } from "./agenda.ts";
import type { HashCover, Owed, Violation } from "./recorder.ts";
import type { Laws } from "./simulated-node.ts";

/**
 * When the liveness timeout is over and a property is pending: `wait` for it off the record, and call the property broken only
 * if it never comes; take it to be `broken`, where the same was waited for before; or leave it `open`, without a verdict.
 */
export type WhenOwed = "wait" | "broken" | "open";

/** What one run is made of. */
export interface RunInput {
  readonly scenario: string;
  readonly setup: Setup;
  readonly model: SystemModel;
  readonly parameters: Parameters;
  readonly dials: Dials;
  readonly choices: Choices;
  /** `timed`: delays decide the order. `ordered`: every order is a choice (exhaustive runs of small scenarios). */
  readonly schedule: "timed" | "ordered";
  /** What comes next, where neither delays nor an enumeration say it. */
  readonly agenda?: Agenda | undefined;
  readonly trace: boolean;
  /** With a trace: what each step changed in the state of its node, and a hash of that state. Slow. */
  readonly details?: boolean;
  readonly cover: HashCover;
  readonly laws: Laws;
  /** Stop at the first violation, of any property or of the one named; a protocol that throws stops every run. */
  readonly stopAtViolation: boolean | string;
  /** The most events that the run may process. */
  readonly eventsMax: number;
  /** For the header of the trace. */
  readonly seed: number;
  readonly code: string;
  /** Crashes that an ordered run may choose, besides the plan. */
  readonly crashesMax?: number;
  /** Messages that an ordered run may lose. */
  readonly lossesMax?: number;
  /** What is done about a property that is pending when the liveness timeout is over; `wait` when absent. */
  readonly whenOwed?: ((property: string) => WhenOwed) | undefined;
  /** Called when the run is over and only what is pending is still waited for: what is drawn from here on is not its own. */
  readonly atPatience?: (() => void) | undefined;
  /** Called after each step of a process, with its event. */
  readonly afterStep?: AfterStep | undefined;
}

/** What a process knows: its volatile state by module, and what it sees on its disk. Both change with the next step. */
export interface ProcessContents {
  volatile(): unknown;
  readonly disk: DiskImage;
}

/** Observes each step of a process. */
export type AfterStep = (event: EventId, node: NodeId, contents: ProcessContents) => void;

/** How a run went. */
export interface RunResult {
  readonly violations: readonly Violation[];
  /**
   * What was pending when the liveness timeout was over, and is not known never to come: it came later, or that could not be decided. Not a
   * violation; the property has no verdict from this run.
   */
  readonly overdue: readonly Owed[];
  /** Rolling hash over all events. */
  readonly hash: number;
  readonly events: number;
  readonly deliveries: number;
  /** Writes of each process to its disk; not counted where every order is tried. */
  readonly writes: readonly number[];
  /** Virtual milliseconds. */
  readonly durationMs: number;
  /** Why the run ended: nothing was left or pending, its time was over, its budget was spent, or it was broken. */
  readonly ended: "quiet" | "patience" | "budget" | "violated";
  /** Whether the run was fair to its end, and no more failed than the scenario survives: liveness was put to the test. */
  readonly judged: boolean;
  readonly exercised: ReadonlyMap<string, number>;
  readonly struck: ReadonlyMap<string, number>;
  /** How often each marked path was taken by a correct node: see `marksOf`. */
  readonly marks: ReadonlyMap<string, number>;
  readonly trace: Trace | null;
  readonly plan: readonly Fault[];
}

/** What a trace says of its run before the first event. */
export const traceHeaderOf = (
  { scenario, model, parameters, seed, code }: RunInput,
  nodes: readonly { readonly id: NodeId; readonly name: string }[],
): TraceHeader => ({
  format: traceFormat,
  version: traceVersion,
  scenario,
  model,
  parameters,
  seed,
  code,
  nodes: nodes.map(({ id, name }) => ({ id, name })),
});
