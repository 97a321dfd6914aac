import type { Buffer } from "node:buffer";
import { counted } from "../../model/text/numbers.ts";
import { isBinary } from "../network/data-text.ts";
import { shortened } from "../shortened.ts";

const lengthMax = 40;

/** A parameter or a value of a result, in quotes unless it is one plain word. */
export const storedText = (value: Buffer | null): string => {
  if (value === null) return "NULL";
  const text = value.toString("utf8", 0, 5 * lengthMax).slice(0, lengthMax + 1);
  if (isBinary(text)) return value.length <= 16 ? `\\x${value.toString("hex")}` : `(${counted(value.length, "byte")})`;
  const short = shortened(text.replace(/\s+/g, " "), lengthMax);
  return /^[\w:.*$>-]+$/.test(text) && text !== "NULL" ? short : `'${short}'`;
};
