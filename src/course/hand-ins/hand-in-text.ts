import { readFileSync } from "node:fs";
import { shownEncoding } from "../../service/host/files/text-encoding.ts";

/** The name of a compiled hand-in in stack traces. */
export const handInScript = "compiled-hand-in";

/** A larger file is not treated as a hand-in. */
export const handInBytesMax = 1_000_000;

/** The source of a hand-in. Some editors and shells on Windows save UTF-16. */
export const handInText = (path: string): string => {
  const bytes = readFileSync(path);
  return new TextDecoder(shownEncoding(bytes) ?? "utf-8").decode(bytes);
};
