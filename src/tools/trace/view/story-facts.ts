import { type EventId, storyPath, type TraceEvent } from "../../../model/index.ts";

/** The part of an HTTP message that one write has. */
export interface Piece {
  /** The send of the message's first piece, unless this is that piece. */
  readonly first?: EventId;
  readonly isLast: boolean;
  /** The start of its part of the body; empty if it has none. */
  readonly body: string;
}

/** The `data` of an event of a story: what its text says, for the code that chooses the rows. */
export interface StoryFacts {
  /** For an HTTP message: the method and path of the request. For a database: the start of the statement. */
  readonly request?: string;
  readonly isResponse?: boolean;
  /** For an HTTP message: its text without the body, as in `GET /items → 200`. */
  readonly head?: string;
  readonly piece?: Piece;
  /** For a statement to a database: its text without its parameters and its result. */
  readonly statement?: string;
  /** For the result of a statement: the statement's send. */
  readonly resultOf?: EventId;
  /** Whether a message is binary data, which tells a reader nothing. */
  readonly isBinary?: boolean;
  /** Whether a message was lost because its connection was reset. */
  readonly isReset?: boolean;
  /** Whether a program ends a connection on which something is unfinished. */
  readonly isClose?: boolean;
  /** Whether it is a call that changes a name on a disk. Programs make many, so they yield to other remarks. */
  readonly isDiskCall?: boolean;
  /** For a process that has ended by itself. */
  readonly exitCode?: number;
  /** For a violation by an exception: the first frames of its stack. They are not part of the run's hash. */
  readonly stack?: readonly string[];
}

/** Parts of the names of a story's events. Trace files have no field for them, so writers and readers share them. */
export const storyMarks = {
  /** Before a line that a program has printed. */
  output: "> ",
  /** Between a request or a statement and its result. */
  result: " → ",
  /** The result of a statement that has no other. */
  ok: "ok",
  /** What the result of a statement counts. */
  row: "row",
  /** Before the duration of a statement that overlapped with another one. */
  overlap: " (after ",
  /** After the length of binary data. */
  bytes: " bytes",
} as const;

export const storyFactsOf = ({ path, data }: TraceEvent): StoryFacts =>
  (path?.startsWith(storyPath) === true && (data as StoryFacts | undefined)) || {};
