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
  /** Stores a replay string on this machine, and returns its short name; undefined if it has none. */
  readonly nameReplay?: (replay: string) => string | undefined;
  /** Whether the output is read on this machine, so that a short name is enough. */
  readonly isReadHere?: boolean;
}
export const widthDefault = 80;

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

/** Shows control characters as text, in a form that keeps JSON strings valid. */
export const escapeControls = (text: string): string =>
  text.replace(control, (found) => `\\u${found.charCodeAt(0).toString(16).padStart(4, "0")}`);

/** Paints only if `colour` is true. */
export const painter =
  (colour: boolean): Paint =>
  (text, ...styles) =>
    colour
      ? styles.reduce((painted, style) => `\u001b[${codes[style][0]}m${painted}\u001b[${codes[style][1]}m`, text)
      : text;

/** For text that goes into a file. */
export const plainTerminal: Terminal = { width: widthDefault, colour: false, ascii: false, paint: painter(false) };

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
