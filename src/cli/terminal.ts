import type { WriteStream } from "node:tty";

/** Applies styles. Colour never carries information that the text lacks. */
export type Paint = (text: string, ...styles: readonly Style[]) => string;
/** A text style. */
export type Style = "bold" | "dim" | "red" | "green" | "yellow" | "cyan" | "magenta";

/** The properties of an output stream. */
export interface Terminal {
  readonly width: number;
  readonly colour: boolean;
  readonly ascii: boolean;
  readonly paint: Paint;
}

const widthMin = 60;
const widthMax = 120;
const widthDefault = 80;

/** Colours only on a terminal that supports them, and not if NO_COLOR is set (no-color.org). */
const hasColour = (stream: WriteStream): boolean =>
  stream.isTTY === true && (process.env["NO_COLOR"] ?? "") === "" && process.env["TERM"] !== "dumb";

/** ANSI codes (SGR) that switch a style on and off. */
const codes: { readonly [K in Style]: readonly [number, number] } = {
  bold: [1, 22],
  dim: [2, 22],
  red: [31, 39],
  green: [32, 39],
  yellow: [33, 39],
  magenta: [35, 39],
  cyan: [36, 39],
};

const control = /[^\P{Cc}\n\t]/gu;
/** The sequences that `painter` and diagrams write. None of them moves the cursor or hides text. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: these sequences begin with ESC.
const ownStyle = /(\u001b\[(?:0;)?(?:[012]|22|3[123569])?m)/;

/** Shows control characters as text, in a form that keeps JSON strings valid. */
export const escapeControls = (text: string): string =>
  text.replace(control, (found) => `\\u${found.charCodeAt(0).toString(16).padStart(4, "0")}`);

/** Titles, names and messages come from users' files and histories, and must not control the terminal. */
const printable = (text: string, stream: WriteStream): string =>
  (hasColour(stream) ? text.split(ownStyle) : [text])
    .map((part, at) => (at % 2 === 0 ? escapeControls(part) : part))
    .join("");

/** Paints only if `colour` is true. */
export const painter =
  (colour: boolean): Paint =>
  (text, ...styles) =>
    colour
      ? styles.reduce((painted, style) => `\u001b[${codes[style][0]}m${painted}\u001b[${codes[style][1]}m`, text)
      : text;

/** The terminal behind a stream, or defaults for a pipe. */
export const terminalOf = (stream: WriteStream = process.stdout): Terminal => {
  const colour = hasColour(stream);
  const columns = stream.isTTY === true ? stream.columns : widthDefault;
  return {
    width: Math.min(widthMax, Math.max(widthMin, columns || widthDefault)),
    colour,
    ascii: process.env["TERM"] === "dumb",
    paint: painter(colour),
  };
};

/** For text that goes into a file. */
export const plainTerminal: Terminal = { width: widthDefault, colour: false, ascii: false, paint: painter(false) };

/** What a diagram needs to know about the terminal: plain data, for a worker. */
export const drawingOf = (stream: WriteStream = process.stdout): Pick<Terminal, "width" | "colour" | "ascii"> => {
  const { width, colour, ascii } = terminalOf(stream);
  return { width, colour, ascii };
};

/** Wraps unpainted text to at most `width` columns. Longer words are not broken, so that they can be copied. */
export const wrapText = (text: string, width: number, indent = ""): string => {
  const lines: string[] = [];
  let line = "";
  for (const word of text.split(/\s+/).map(escapeControls)) {
    if (line !== "" && line.length + 1 + word.length > width - indent.length) {
      lines.push(indent + line);
      line = word;
    } else line = line === "" ? word : `${line} ${word}`;
  }
  return [...lines, indent + line].join("\n");
};

/** A count with thousands separators: 12,345. */
export const grouped = (count: number): string => `${Math.round(count)}`.replace(/\B(?=(\d{3})+$)/g, ",");

/** A count and its noun: `1 run`, `2 runs`. */
export const counted = (count: number, noun: string): string => `${grouped(count)} ${noun}${count === 1 ? "" : "s"}`;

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
