import { HistoryFormatError, type TextPosition } from "./history-format-error.ts";

const lineFeed = 10;
const foundMax = 40;

/** A text whose places are reported by line and column. Offsets are indices of its string. */
export class SourceText {
  readonly text: string;
  /** The name of the file, where a history has several. */
  readonly file: string | undefined;
  #lineStarts: number[] | undefined;

  constructor(text: string, file?: string) {
    this.file = file;
    // A byte order mark is not part of the text.
    this.text = text.charCodeAt(0) === 0xfeff ? text.slice(1) : text;
  }

  /** Where an offset stands. */
  position(offset: number): TextPosition {
    const starts = this.#starts();
    let low = 0;
    let high = starts.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if (starts[middle]! <= offset) low = middle;
      else high = middle - 1;
    }
    const place = { line: low + 1, column: offset - starts[low]! + 1 };
    return this.file === undefined ? place : { ...place, file: this.file };
  }

  /** The line of an offset, in words. */
  place(offset: number): string {
    const { line, file } = this.position(offset);
    return file === undefined ? `line ${line}` : `${file}, line ${line}`;
  }

  /** The error of something else standing at an offset than what was expected. */
  expected(what: string, offset: number): HistoryFormatError {
    return this.error(`expected ${what}, found ${this.#found(offset)}`, offset);
  }

  /** An error with the place where it is. */
  error(message: string, offset: number): HistoryFormatError {
    return new HistoryFormatError(message, this.position(offset));
  }

  #found(offset: number): string {
    if (offset >= this.text.length) return "the end of the text";
    const end = this.text.indexOf("\n", offset);
    if (end === offset) return "the end of the line";
    const rest = this.text.slice(offset, end < 0 ? this.text.length : end).trimEnd();
    return JSON.stringify(rest.length > foundMax ? `${rest.slice(0, foundMax)}…` : rest);
  }

  #starts(): readonly number[] {
    if (this.#lineStarts === undefined) {
      const starts = [0];
      for (let at = 0; at < this.text.length; at++) if (this.text.charCodeAt(at) === lineFeed) starts.push(at + 1);
      this.#lineStarts = starts;
    }
    return this.#lineStarts;
  }
}

/** One file of a history. */
export interface SourceFile {
  readonly name: string;
  readonly text: string;
}

/** Several texts, one behind the other: an offset is that in its own text, after the lengths of those before. */
export class SourceFiles extends SourceText {
  readonly parts: readonly { readonly source: SourceText; readonly base: number }[];

  constructor(files: readonly SourceFile[]) {
    super("");
    let base = 0;
    this.parts = files.map(({ name, text }) => {
      const part = { source: new SourceText(text, name), base };
      base += text.length + 1;
      return part;
    });
  }

  override position(offset: number): TextPosition {
    const { source, base } = this.parts.findLast((part) => part.base <= offset) ?? this.parts[0]!;
    return source.position(offset - base);
  }
}
