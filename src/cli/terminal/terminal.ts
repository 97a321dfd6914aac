import type { WriteStream } from "node:tty";
import {
  escapeControls,
  painter,
  type Terminal,
  widthDefault,
  wrapText,
} from "../../tools/reports/text/terminal-text.ts";
import { nameReplay } from "./replay-names.ts";

const widthMin = 60;
const widthMax = 120;

/** Colours only on a terminal that supports them, and not if NO_COLOR is set (no-color.org). */
const hasColour = (stream: WriteStream): boolean =>
  stream.isTTY === true && (process.env["NO_COLOR"] ?? "") === "" && process.env["TERM"] !== "dumb";
/** The sequences that `painter` and diagrams write. None of them moves the cursor or hides text. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: these sequences begin with ESC.
const ownStyle = /(\u001b\[(?:0;)?(?:[012]|22|3[123569])?m)/;

/** Titles, names and messages come from users' files and histories, and must not control the terminal. */
const printable = (text: string, stream: WriteStream): string =>
  (hasColour(stream) ? text.split(ownStyle) : [text])
    .map((part, at) => (at % 2 === 0 ? escapeControls(part) : part))
    .join("");

/** The log of a CI job is read on other machines, and its cache is gone by then. */
const isCi = (): boolean => !["", "0", "false"].includes(process.env["CI"] ?? "");

/** The terminal behind a stream, or defaults for a pipe. */
export const terminalOf = (stream: WriteStream = process.stdout): Terminal => {
  const colour = hasColour(stream);
  const columns = stream.isTTY === true ? stream.columns : widthDefault;
  return {
    width: Math.min(widthMax, Math.max(widthMin, columns || widthDefault)),
    colour,
    ascii: process.env["TERM"] === "dumb",
    paint: painter(colour),
    ...(isCi() ? {} : { nameReplay, isReadHere: stream.isTTY === true }),
  };
};

/** What a diagram needs to know about the terminal: plain data, for a worker. */
export const drawingOf = (stream: WriteStream = process.stdout): Pick<Terminal, "width" | "colour" | "ascii"> => {
  const { width, colour, ascii } = terminalOf(stream);
  return { width, colour, ascii };
};

/** Writes text to stdout. Control characters are escaped. */
export const print = (text: string): void => {
  process.stdout.write(printable(text.endsWith("\n") ? text : `${text}\n`, process.stdout));
};

/** Prints a sentence to stderr: wrapped on a terminal, on one line in a pipe, so that it can be searched. */
export const complain = (sentence: string): void => {
  const { stderr } = process;
  stderr.write(`${stderr.isTTY ? wrapText(sentence, terminalOf(stderr).width) : escapeControls(sentence)}\n`);
};

/** Writes one value as JSON to stdout. */
export const printJson = (value: unknown): void => print(JSON.stringify(value, null, 2));
