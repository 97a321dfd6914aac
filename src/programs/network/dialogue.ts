import type { Buffer } from "node:buffer";

/** A statement, a result, or something that a server says unasked. */
export interface Words {
  readonly text: string;
  /** For a statement: its parameters, after a space. */
  readonly details?: string;
  /** The statement that it is, or that it answers. */
  readonly statement?: Statement;
}

export interface Utterance extends Words {
  /** The number of bytes in its direction, up to its start and up to its end. */
  readonly start: number;
  readonly end: number;
}

/** Identifies a statement. */
export interface Statement {
  /** Its connection and first word, such as `#2 UPDATE`. */
  readonly head: string;
}

/** Puts the bytes of one connection to a database into words. */
export interface Dialogue {
  /** The client's side is 0. */
  read(side: 0 | 1, bytes: Buffer): readonly Utterance[];
  /** What an end of the connection would leave unfinished, such as `#2 in a transaction`. */
  readonly unfinished: string | undefined;
}
