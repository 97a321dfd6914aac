import { type EventId, storyPath, type TraceEvent } from "../../model/index.ts";
import type { StoryFacts } from "../simulator/engine/black-box.ts";

/** The part of an HTTP message that one write has. */
export interface Piece {
  /** The send of the message's first piece, unless this is that piece. */
  readonly first?: EventId;
  readonly isLast: boolean;
  /** The start of its part of the body; empty if it has none. */
  readonly body: string;
}

/** All that the `data` of a story's event may have. */
export interface StoryDetails extends StoryFacts {
  /** For an HTTP message: its text without the body, as in `GET /items → 200`. */
  readonly head?: string;
  readonly piece?: Piece;
  /** Whether a program ends a connection on which something is unfinished. */
  readonly isClose?: boolean;
  /** For a violation by an exception: the first frames of its stack. They are not part of the run's hash. */
  readonly stack?: readonly string[];
}

export const storyDetailsOf = ({ path, data }: TraceEvent): StoryDetails =>
  (path?.startsWith(storyPath) === true && (data as StoryDetails | undefined)) || {};
