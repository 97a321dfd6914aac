import type { EventId, Incarnation, NodeId } from "./ids.ts";
import type { SystemModel } from "./system-model.ts";

/** Identifies a trace file in its header. */
export const traceFormat = "quorate-trace";
/** Incremented when readers of older traces must change. */
export const traceVersion = 1;

/**
 * The kinds of events. `request` and `indication` occur at the ports inside a node, `call` is a request from outside (a
 * client), and `answer` an indication at the top of a stack. `drop` is a message that was lost, cut or refused.
 * `settled` notifies a node that no more input is available, `durable` that its writes up to a point are durable.
 */
export type TraceKind =
  | "boot"
  | "call"
  | "answer"
  | "send"
  | "deliver"
  | "drop"
  | "timer"
  | "settled"
  | "durable"
  | "request"
  | "indication"
  | "disk"
  | "crash"
  | "recover"
  | "pause"
  | "fault"
  | "note";

/**
 * One event of a run, on every host. Lamport and vector stamps are derived from `cause` and `node`, never stored.
 * Times are milliseconds: `at` is virtual (or the host's own) time, the other two are the node's clocks.
 */
export interface TraceEvent {
  readonly id: EventId;
  readonly kind: TraceKind;
  /**
   * The node where it happened. For a drop, the node that would have received the message. Absent for the network
   * itself.
   */
  readonly node?: NodeId | undefined;
  readonly incarnation?: Incarnation | undefined;
  readonly at: number;
  readonly monotonic?: number | undefined;
  readonly wall?: number | undefined;
  /** The event that caused it: for a delivery its send, for a send the event being handled. */
  readonly cause?: EventId | undefined;
  /** The other end of a message. */
  readonly peer?: NodeId | undefined;
  /** Port path: the channel of a message, the port of a request, an indication or a timer. */
  readonly path?: string | undefined;
  /** The request, indication, timer or fault by name; the text of a note. */
  readonly name?: string | undefined;
  /** Message body, or the arguments, or the details of a fault or note. */
  readonly data?: unknown;
  /** For a send: the message's round, such as `view 2`, if the scenario declares `roundOf`. */
  readonly round?: string | undefined;
  /** For a send or a timeout of a traitor that runs as twins: the twin, 1 or 2. */
  readonly twin?: number | undefined;
  /** The random decision made here, and its number of alternatives. */
  readonly decision?: { readonly name: string; readonly value: number; readonly alternatives: number } | undefined;
  /** Hash of the node's state after the event, where the host computes it. */
  readonly stateHash?: number | undefined;
  /** What changed in the node's state, by path, where the host computes it. */
  readonly changes?:
    | readonly { readonly path: string; readonly before: unknown; readonly after: unknown }[]
    | undefined;
}

/** The `path` of an event whose `name` is its whole text, as in the story of ordinary programs. */
export const storyPath = "(story)";
/** The same for a reply that follows its request at once. Both count as one event, and a text diagram gives them one row. */
export const promptReplyPath = "(story)/reply";

/** The violation found in a run, as stated in the verdict. */
export interface TraceViolation {
  readonly property: string;
  readonly kind: "safety" | "liveness";
  readonly clause: string;
  /** The events involved. For liveness, the end of the run. */
  readonly events: readonly EventId[];
  /** For a run that continues forever, the first event that it repeats. */
  readonly loop?: EventId | undefined;
}

/** The first line of a trace file. */
export interface TraceHeader {
  readonly format: typeof traceFormat;
  readonly version: number;
  readonly scenario: string;
  readonly model: SystemModel;
  readonly parameters: { readonly [name: string]: number | string | boolean };
  readonly seed: number;
  /** Version of the code that produced the run. */
  readonly code: string;
  /** If the nodes were renumbered, `idInData` is the id that messages and arguments still use. */
  readonly nodes: readonly { readonly id: NodeId; readonly name: string; readonly idInData?: NodeId }[];
  /** The scenario's `labels`, so that a trace file is drawn like its run. */
  readonly labels?: { readonly [name: string]: string } | undefined;
  readonly edits?: readonly unknown[];
  /** The violation for which the run was saved. */
  readonly violation?: TraceViolation | undefined;
}

/** A whole trace. */
export interface Trace {
  readonly header: TraceHeader;
  readonly events: readonly TraceEvent[];
}
