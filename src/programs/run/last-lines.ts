import { stripVTControlCharacters } from "node:util";
import { quotedLines } from "../../tools/errors/cli-error.ts";
import { shortened } from "../shortened.ts";
import { logLineText } from "./log-line.ts";

const linesMax = 12;
const lineLengthMax = 500;

/** Stack frames, and the empty fields of a driver's error. They would crowd out its message. */
const noise = /^\s+(?:at .*(?:\d|\)| \{)|\w+: undefined,?)$|^\s*$/;

/** Quotes the end of a program's output, as a sentence of its own. */
export const lastLinesText = (output: string): string => {
  const lines = stripVTControlCharacters(output)
    .split("\n")
    .filter((line) => !noise.test(line))
    .slice(-linesMax)
    .map((line) => shortened(logLineText(line), lineLengthMax));
  return lines.length === 0 ? "It has printed nothing." : `Its output ends with:\n${quotedLines(lines.join("\n"))}`;
};
