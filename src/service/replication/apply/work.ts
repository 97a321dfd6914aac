import { encodingOf } from "../client/client-state.ts";
import { plainBytes } from "../plain-bytes.ts";

/*
 * Work is counted in bytes read or returned, never by a clock, so that replicas and simulations agree on it. A mebibyte
 * takes a few milliseconds. Work decides whether a command is applied, so a change to the counting changes the meaning
 * of the log, and must be enabled as a new feature.
 */

/** Counts the work of one call. */
export interface Meter {
  spent: number;
  /** Beyond this, the call should stop. */
  readonly max: number;
}

export const newMeter = (max: number = Number.MAX_SAFE_INTEGER): Meter => ({ spent: 0, max });

export const isExhausted = ({ spent, max }: Meter): boolean => spent > max;

/**
 * How much work one client's queries may do before the next client is served. It also limits the size of each part of a
 * long answer.
 */
export const sliceWork = 262_144;

/** The work budget of one command. */
export const commandWorkMax = 16_777_216;

/**
 * Maximum encoded bytes of an answer or of one part. It leaves room for other replies in a client's 64 MiB send buffer.
 */
export const answerBytesMax = 50_331_648;

/**
 * How far the estimate of `plainBytes` may be off. If an answer's estimate is within this factor of the limit, the
 * answer is encoded to get its exact size.
 */
const estimateFactor = 4;

/** Whether an answer cannot be sent. `work` includes its estimated size. */
export const isAnswerTooLarge = (answer: unknown, work: number): boolean => {
  if (work * estimateFactor <= answerBytesMax) return false;
  if (plainBytes(answer) > estimateFactor * answerBytesMax) return true;
  return (encodingOf(answer, "answer")?.length ?? Infinity) > answerBytesMax;
};
