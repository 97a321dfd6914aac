import { readFileSync, statSync } from "node:fs";
import { basename } from "node:path";
import { decodeText } from "../../model/plain/text-encoding.ts";
import { usage } from "../../tools/errors/cli-error.ts";

/** A larger file is not treated as a hand-in. */
export const handInBytesMax = 1_000_000;

/** Throws a usage error that names the file. */
export const decodeHandIn = (path: string, bytes: Uint8Array): string => {
  try {
    return decodeText(bytes);
  } catch (thrown) {
    throw usage(`${basename(path)} cannot be read: ${(thrown as Error).message}.`);
  }
};

export const handInText = (path: string): string => decodeHandIn(path, readFileSync(path));

/**
 * False only for the bytes of a file that is not a hand-in. It looks at ASCII alone. So a hand-in in a wrong encoding
 * is found and refused, and the encoding of another file does not matter.
 */
export const mayStateExercise = (bytes: Uint8Array): boolean =>
  /const\s*exercise/.test(
    Buffer.from(bytes)
      .toString("latin1")
      .replace(/[^ -~]/g, ""),
  );

/** False only for a file that is not a hand-in. Unlike `exerciseOf`, this check needs none of the exercises. */
export const mayBeHandIn = (path: string): boolean =>
  statSync(path).size <= handInBytesMax && mayStateExercise(readFileSync(path));
