import { encodingOf } from "../client/client-state.ts";
import { plainBytes } from "../plain-bytes.ts";

/*
 * Work is counted in bytes read or returned, never by a clock, so that replicas and simulations agree on it.
 * A mebibyte takes some milliseconds. The work of a command decides whether it is applied: counting it differently
 * needs a new feature, like any other change to the meaning of the log.
 */

/** Counts the work of one call. */
export interface Meter {
  spent: number;
  /** Beyond this, the call should stop. */
  readonly max: number;
}

/** A meter at zero. */
export const newMeter = (max: number = Number.MAX_SAFE_INTEGER): Meter => ({ spent: 0, max });

/** Whether a call has done more work than it may. */
export const isExhausted = ({ spent, max }: Meter): boolean => spent > max;

/** Work on the queries of one client, before it is the turn of the next. Also the size of a part of an answer. */
export const sliceWork = 262_144;

/** Work of one command. */
export const commandWorkMax = 16_777_216;

/** Encoded bytes of an answer, or of one part. It leaves room for others in the 64 MiB that may wait for a client. */
export const answerBytesMax = 50_331_648;

/** `plainBytes` is an estimate. Within this factor of the limit, the encoding decides. */
const estimateFactor = 4;

/** Whether an answer cannot be sent. `work` includes its estimated size. */
export const isAnswerTooLarge = (answer: unknown, work: number): boolean => {
  if (work * estimateFactor <= answerBytesMax) return false;
  if (plainBytes(answer) > estimateFactor * answerBytesMax) return true;
  return (encodingOf(answer, "answer")?.length ?? Infinity) > answerBytesMax;
};
