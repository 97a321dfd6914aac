import type { EventId, NodeId, TraceEvent } from "../../../model/index.ts";

/** The colours that tell messages, terms or values apart. */
export const hues = ["blue", "purple", "teal", "amber", "pink", "olive"] as const;

/** A colour. `bad` is for violations and lies only. */
export type Tone = (typeof hues)[number] | "plain" | "good" | "bad";

/** The colour of a term, or of anything else that counts from 1. */
export const hueOf = (number: number): Tone => hues[(number + hues.length - 1) % hues.length]!;

/** A short text in a box. */
export interface Cell {
  readonly text: string;
  readonly tone?: Tone;
  /** A second line. Logs and tables have room for it. */
  readonly detail?: string;
}

/** A table of values. Cells that have changed are drawn filled. */
export interface TableView {
  readonly kind: "table";
  readonly title: string;
  readonly columns: readonly string[];
  readonly rows: readonly { readonly name: string; readonly cells: readonly Cell[] }[];
}

/** Replicated logs, one below the other. Indexes count from 1. */
export interface LogsView {
  readonly kind: "logs";
  readonly title: string;
  readonly rows: readonly {
    readonly name: string;
    readonly role: Cell;
    readonly entries: readonly Cell[];
    readonly commitIndex: number;
  }[];
}

/** Sets of processes, one in each row. */
export interface QuorumsView {
  readonly kind: "quorums";
  readonly title: string;
  readonly members: readonly string[];
  readonly sets: readonly { readonly name: string; readonly tone: Tone; readonly members: readonly number[] }[];
  /** The members to draw a frame around, each with a label. Default: the members that are in all sets. */
  readonly framed?: readonly (Cell & { readonly member: number })[];
  /** A sentence under the rows, such as "no overlap". */
  readonly note?: Cell;
}

/** Items in a sorted order, with `<` between them. */
export interface SequenceView {
  readonly kind: "sequence";
  readonly title: string;
  readonly items: readonly Cell[];
}

/** Named lists, such as the hold-back queue of each process. */
export interface ListsView {
  readonly kind: "lists";
  readonly title: string;
  readonly rows: readonly { readonly name: string; readonly items: readonly Cell[] }[];
}

/** Bars that are filled to a `share` from 0 to 1, such as timers that run down. */
export interface BarsView {
  readonly kind: "bars";
  readonly title: string;
  readonly rows: readonly (Cell & { readonly name: string; readonly share: number })[];
}

/** Lines of text, such as a calculation. */
export interface LinesView {
  readonly kind: "lines";
  readonly title: string;
  readonly lines: readonly Cell[];
}

/**
 * Intervals on a common axis, such as operations. An interval without `to` has not ended yet. `point` marks one moment
 * within an interval.
 */
export interface IntervalsView {
  readonly kind: "intervals";
  readonly title: string;
  /** What the axis measures. Default: time. */
  readonly axis?: string;
  readonly rows: readonly {
    readonly name: string;
    readonly intervals: readonly (Cell & {
      readonly from: number;
      readonly to?: number | undefined;
      readonly point?: number | undefined;
    })[];
  }[];
}

/** A ring of hashes or identifiers. The positions 0 to `size` − 1 run clockwise from the top. */
export interface RingView {
  readonly kind: "ring";
  readonly title: string;
  readonly size: number;
  /** Each node owns the arc that ends at it. A planned node owns nothing yet, and its future arc is dashed. */
  readonly nodes: readonly (Cell & { readonly at: number; readonly isPlanned?: boolean })[];
  /** They are drawn around the ring. The texts of nodes and items have room for about three characters. */
  readonly items: readonly (Cell & { readonly at: number; readonly isFilled?: boolean })[];
}

/** An axis of a graph. Its range must include all points. */
export interface GraphAxis {
  readonly text: string;
  readonly from: number;
  readonly to: number;
  /** The values that get a number and a grid line. Default: none. */
  readonly ticks?: readonly number[];
}

/** Lines through points, such as the readings of clocks over time. */
export interface GraphView {
  readonly kind: "graph";
  readonly title: string;
  readonly x: GraphAxis;
  readonly y: GraphAxis;
  /** A line is labelled at its last point. A line without a text is dashed, and serves as a guide. */
  readonly lines: readonly (Cell & { readonly points: readonly (readonly [x: number, y: number])[] })[];
  /** Shaded ranges of the x axis. */
  readonly spans?: readonly (Cell & { readonly from: number; readonly to: number })[];
}

/** A drawing of the state after a step. */
export type StateView =
  | TableView
  | LogsView
  | QuorumsView
  | SequenceView
  | ListsView
  | BarsView
  | LinesView
  | IntervalsView
  | RingView
  | GraphView;

/** A timer that is running. Times are virtual milliseconds. */
export interface RunningTimer {
  readonly node: NodeId;
  /** The timer's name, prefixed with the path of its module: `log.election`. */
  readonly name: string;
  readonly args: readonly unknown[];
  readonly setAtMs: number;
  readonly dueAtMs: number;
}

/**
 * The state of a run at some moment. For a process that is down, it holds the last state before the process went down.
 */
export interface Snapshot {
  /** The names of the processes, by id. */
  readonly names: readonly string[];
  readonly nowMs: number;
  readonly events: readonly TraceEvent[];
  /** The events that the checker names in a violation. */
  readonly atFault: ReadonlySet<EventId>;
  readonly timers: readonly RunningTimer[];
  /** Whether a process has started, and has not crashed or left since. */
  isUp(node: NodeId): boolean;
  /** The state of a module, by its path. The top module has the path "". Undefined until the process has started. */
  state<State>(node: NodeId, module: string): State;
  /** A record on the disk of a module. */
  record<Value>(node: NodeId, module: string, name: string): Value | undefined;
  /** The entries of a log on the disk of a module. */
  entries<Entry>(node: NodeId, module: string, name: string): readonly Entry[];
  /** The index of the first of those entries. It is above 0 if the module has cut the start of its log. */
  firstIndex?(node: NodeId, module: string, name: string): number;
}
