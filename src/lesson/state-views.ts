/** The colours that tell messages, terms or values apart. */
export const hues = ["blue", "purple", "teal", "amber", "pink", "olive"] as const;

export type Tone = (typeof hues)[number] | "plain" | "good" | "bad";

/** The colour of a term, or of anything else that counts from 1. */
export const hueOf = (number: number): Tone => hues[(number + hues.length - 1) % hues.length]!;

export interface Cell {
  readonly text: string;
  readonly tone?: Tone;
  /** A second line. Only the entries of a log have room for it. */
  readonly detail?: string;
}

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

/** Sets of processes. The members of all sets are marked as their overlap. */
export interface QuorumsView {
  readonly kind: "quorums";
  readonly title: string;
  readonly members: readonly string[];
  readonly sets: readonly { readonly name: string; readonly tone: Tone; readonly members: readonly number[] }[];
}

/** Items in an order, such as a queue. */
export interface SequenceView {
  readonly kind: "sequence";
  readonly title: string;
  readonly items: readonly Cell[];
}

/** A drawing of the state after a step. */
export type StateView = TableView | LogsView | QuorumsView | SequenceView;
