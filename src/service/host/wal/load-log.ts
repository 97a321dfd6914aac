import { type DiskImage, PlainDataError } from "../../../model/index.ts";
import { isRangeError } from "../../../model/plain/realm.ts";
import { LogCorruptError } from "../errors.ts";
import type { LogTail } from "./log-options.ts";
import { Replay } from "./replay.ts";
import type { Segments, SegmentsRead } from "./segments.ts";

export interface LoadedLog extends SegmentsRead {
  readonly replay: Replay;
  readonly image: DiskImage;
  readonly tail: LogTail | null;
}

/** @throws LogCorruptError if an entry of a log is missing although all batches are intact. */
const imageOf = (replay: Replay, { path, end }: LogTail): DiskImage => {
  try {
    return replay.image();
  } catch (cause) {
    if (!(isRangeError(cause) || cause instanceof PlainDataError)) throw cause;
    throw new LogCorruptError(path, end, `the log up to here has gaps (${cause.message})`);
  }
};

/** Reads the state that a log adds up to, and changes nothing. @throws LogCorruptError. */
export const loadLog = async (segments: Segments): Promise<LoadedLog> => {
  const replay = new Replay();
  const { last, sizes } = await segments.readAll(replay);
  if (last === null) return { replay, last, sizes, image: new Map(), tail: null };
  const { sequence } = last.header;
  const tail = {
    sequence,
    path: segments.path(sequence),
    end: last.end,
    torn: last.torn,
    fileBytes: sizes.get(sequence)!,
  };
  return { replay, last, sizes, image: imageOf(replay, tail), tail };
};
