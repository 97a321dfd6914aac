import type { Consistency } from "../../replication/index.ts";
import type { Bytes, Keys, RangeRequest, StoreResult } from "../../store/index.ts";
import { checkedCalls } from "../connection/checked-calls.ts";
import { QueryError } from "../service-errors.ts";
import { type Entry, entryOf } from "./entries.ts";
import type { KeyValueClient } from "./key-value-client.ts";
import type { RawCalls } from "./store-calls.ts";
import { replyOf } from "./store-errors.ts";

/** A replica stopped in the middle of a long result. What was read is consistent, but incomplete. */
export class RangeBrokenError extends Error {
  override readonly name: string = "RangeBrokenError";
  /** Identifies this class where `instanceof` does not work, as for errors from a worker. */
  readonly code: "RANGE_BROKEN" = "RANGE_BROKEN";

  constructor(why: string) {
    super(`the replica stopped in the middle of its response: ${why}. Try again.`);
  }
}

/** Keys to read in ascending order. */
type StreamedRange = Keys & Pick<RangeRequest, "limit" | "revision" | "keysOnly">;

/** Some keys of a range. */
export interface RangePart {
  readonly entries: readonly Entry[];
  /** The number of keys in the whole range. */
  readonly count: number;
  /** The revision that is read, the same for all parts. */
  readonly revision: number;
}

/** How far a range was read. */
interface Progress {
  readonly revision: number;
  readonly count: number;
  readonly read: number;
  readonly lastKey: Bytes;
}

/** The maximum number of consecutive attempts that yield no new key. */
const attemptsMax = 3;

const revisionGone = ({ revision }: Progress): Error =>
  new RangeBrokenError(`the replica that took over does not have revision ${revision}`);

/**
 * The request for the rest of a range. It starts at the last key that was read, because that key's successor may exceed
 * the maximum length of a key.
 */
const restOf = async (
  calls: RawCalls,
  range: StreamedRange,
  consistency: Consistency,
  progress: Progress,
): Promise<StreamedRange> => {
  const { lastKey: key, read, revision } = progress;
  const { limit = 0 } = range;
  const rest = { ...range, key, limit: limit === 0 ? 0 : limit - read + 1 };
  // Find out whether the store can read at this revision: a store without a history refuses every such read. In that
  // case read the current state, which gives the same result if the store has not changed.
  const probe = await calls.query({ key, revision, countOnly: true }, consistency, undefined);
  return probe.kind === "done" ? { ...rest, revision } : rest;
};

/** The new entries of a part, and the progress after them. @throws RangeBrokenError if it is of another revision. */
const advance = (
  before: Progress | null,
  request: StreamedRange,
  result: StoreResult,
): { readonly entries: Entry[]; readonly progress: Progress } => {
  if (before !== null && (result.kind !== "done" || (request.revision ?? result.revision) !== before.revision))
    throw revisionGone(before);
  const { response, revision } = replyOf("done", result);
  const start = before ?? { revision: request.revision ?? revision, count: response.count, read: 0, lastKey: "" };
  const fresh = response.entries.filter(({ key }) => key !== start.lastKey);
  const progress = { ...start, read: start.read + fresh.length, lastKey: fresh.at(-1)?.key ?? start.lastKey };
  return { entries: fresh.map(entryOf), progress };
};

/**
 * Reads a range in parts at a single revision, in bounded memory: a replica produces parts only as fast as they are read.
 * If it fails in the middle, another one continues at the same revision.
 *
 * @throws QueryError if no replica responds; RangeBrokenError if the result is incomplete; KeyValueError, CompactedError.
 */
export async function* streamRange(
  { connection }: KeyValueClient,
  range: StreamedRange,
  consistency: Consistency,
): AsyncGenerator<RangePart, void> {
  const calls: RawCalls = checkedCalls.get(connection)!;
  let progress = null as Progress | null;
  for (let attempts = 1; ; attempts++) {
    let hasBegun = false;
    try {
      const request = progress === null ? range : await restOf(calls, range, consistency, progress);
      for await (const result of calls.stream({ ...request, asArrays: true }, consistency)) {
        hasBegun = true;
        const part = advance(progress, request, result);
        progress = part.progress;
        if (part.entries.length > 0) attempts = 0;
        yield { revision: progress.revision, count: progress.count, entries: part.entries };
      }
      return;
    } catch (error) {
      if (progress === null || !(error instanceof QueryError)) throw error;
      if (!hasBegun || attempts === attemptsMax) throw new RangeBrokenError("no other replica took over in time");
    }
  }
}
