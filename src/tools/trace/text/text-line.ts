/*
 * Measures, wraps and colours text for a terminal.
 */

/**
 * Double-width characters, approximated by Unicode blocks. A small error misaligns nothing, because a description is
 * the last thing on its line.
 */
const WIDE =
  /[\u1100-\u115f\u2e80-\u303e\u3041-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60\uffe0-\uffe6]|\p{Emoji_Presentation}|[\u{20000}-\u{3fffd}]/u;
const COMBINING = /\p{M}/u;

const characterWidth = (character: string): number => (WIDE.test(character) ? 2 : COMBINING.test(character) ? 0 : 1);

/** The width of a text in terminal columns. The text must contain no control characters. */
export const displayWidth = (text: string): number => {
  let width = 0;
  for (const character of text) width += characterWidth(character);
  return width;
};

/** The longest prefix of `text` that fits into `width` columns. */
const prefixOf = (text: string, width: number): string => {
  let taken = 0;
  let end = 0;
  for (const character of text) {
    taken += characterWidth(character);
    if (taken > width) break;
    end += character.length;
  }
  return text.slice(0, end);
};

/** Truncates a text to `width` columns, with an ellipsis if it was too long. */
export const truncate = (text: string, width: number, ellipsis = "…"): string =>
  displayWidth(text) <= width ? text : prefixOf(text, Math.max(0, width - ellipsis.length)) + ellipsis;

/** Truncates names so that they stay distinct: at the end if that suffices, else in the middle, else with a number. */
export const truncateNames = (names: readonly string[], width: number, ellipsis = "…"): readonly string[] => {
  const withEnd = (name: string, end: string): string =>
    displayWidth(name) <= width ? name : truncate(name, width - displayWidth(end), ellipsis) + end;
  const forms = [
    names.map((name) => withEnd(name, "")),
    names.map((name) => withEnd(name, [...name].slice(-Math.ceil(width / 4)).join(""))),
    names.map((name, at) => withEnd(name, `#${at}`)),
  ];
  return forms.find((form) => new Set(form).size === new Set(names).size) ?? forms.at(-1)!;
};

/** Breaks at the last space, unless the next word needs more than a line anyway. Such a word breaks after a sign. */
const firstLineOf = (text: string, width: number): string => {
  const space = prefixOf(text, width + 1).lastIndexOf(" ");
  const word = text.slice(space + 1).split(" ", 1)[0]!;
  const isIndent = text.slice(0, Math.max(0, space)).trim() === "";
  if (!isIndent && (space > width / 2 || displayWidth(word) <= width)) return text.slice(0, space);
  const head = prefixOf(text, width);
  const sign = Math.max(head.lastIndexOf("("), head.lastIndexOf("["), head.lastIndexOf("."));
  return sign > width / 4 ? head.slice(0, sign + 1) : head;
};

/**
 * Wraps a text at spaces into at most `linesMax` lines of `width` columns (at least 2). The last line may be truncated.
 */
export const wrap = (text: string, width: number, linesMax: number, ellipsis = "…"): readonly string[] => {
  const lines: string[] = [];
  let rest = text;
  while (lines.length < linesMax - 1 && displayWidth(rest) > width) {
    const line = firstLineOf(rest, width);
    lines.push(line.trimEnd());
    rest = rest.slice(line.length).trimStart();
  }
  return [...lines, truncate(rest, width, ellipsis)];
};

/** An item of a packed list. */
export interface PackedItem {
  readonly text: string;
  /** Whether it is shown even if that takes more lines than the list has. */
  readonly isKept: boolean;
}

/** The maximum number of lines of an item that is kept. */
const KEPT_LINES_MAX = 4;

/**
 * Packs items, separated by semicolons, into `linesMax` lines. An item begins a new line unless it fits whole. Items
 * without room are counted at the end. Those that are kept get further lines, and so does a single one.
 */
export const packed = (
  items: readonly PackedItem[],
  width: number,
  linesMax: number,
  ellipsis = "…",
): readonly string[] => {
  const lines: string[] = [];
  const add = ({ text }: PackedItem, room: number): boolean => {
    const joined = `${lines.at(-1)}; ${text}`;
    if (lines.length > 0 && displayWidth(joined) <= width) lines[lines.length - 1] = joined;
    else if (room > 0 && displayWidth(text) <= width) lines.push(text);
    else if (room < 2) return false;
    else lines.push(...wrap(text, width - 1, room, ellipsis).map((part, line) => (line === 0 ? part : ` ${part}`)));
    return true;
  };
  const roomFor = ({ isKept }: PackedItem): number => {
    if (isKept) return KEPT_LINES_MAX;
    return lines.length === 0 ? Math.max(2, linesMax - 1) : Math.min(2, linesMax - lines.length);
  };
  const omitted: PackedItem[] = [];
  for (const item of items) if (!add(item, roomFor(item))) omitted.push(item);
  if (omitted.length === 1) add(omitted[0]!, 2);
  if (omitted.length <= 1) return lines;
  const more = `(+${omitted.length})`;
  const last = `${lines.at(-1)} ${more}`;
  return displayWidth(last) <= width ? lines.with(-1, last) : [...lines, more];
};

/** The first mark with which packed lines count their omitted items, and its count. Empty if a drawing has none. */
export const omissionIn = (drawn: string): readonly string[] => /\(\+(\d+)\)$/m.exec(drawn) ?? [];

/** The colour roles of terminal output. */
export type Tint = "plain" | "faint" | "bold" | "loss" | "timer" | "return" | "fault" | "message";

const codes: { readonly [Name in Tint]: string } = {
  plain: "",
  faint: "2",
  bold: "1",
  loss: "31",
  timer: "33",
  return: "32",
  fault: "35",
  message: "36",
};

/** A line of character cells that can be written in any order. */
export class TextLine {
  readonly #cells: { text: string; tint: Tint }[] = [];

  /** Writes `text` from `column` on, one character per cell. */
  put(column: number, text: string, tint: Tint): void {
    while (this.#cells.length < column) this.#cells.push({ text: " ", tint: "plain" });
    let at = column;
    for (const character of text) this.#cells[at++] = { text: character, tint };
  }

  /** The line without trailing spaces, with ANSI colour codes if `colour` is set. */
  toText(colour: boolean): string {
    const end = this.#cells.findLastIndex(({ text }) => text !== " ") + 1;
    let line = "";
    let code = "";
    for (const { text, tint } of this.#cells.slice(0, end)) {
      const wanted = colour && text !== " " ? codes[tint] : colour ? code : "";
      if (wanted !== code) line += `\u001b[${wanted === "" || code === "" ? wanted : `0;${wanted}`}m`;
      code = wanted;
      line += text;
    }
    return code === "" ? line : `${line}\u001b[0m`;
  }
}
