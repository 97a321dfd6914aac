import { HistoryFormatError, type TextPosition } from "./history-format-error.ts";

const lineFeed = 10;
const foundMax = 40;

/** A text that converts string offsets to lines and columns, for error messages. */
export class SourceText {
  readonly text: string;
  /** The file name, if the history has several files. */
  readonly file: string | undefined;
  #lineStarts: number[] | undefined;

  constructor(text: string, file?: string) {
    this.file = file;
    // A byte order mark is not part of the text.
    this.text = text.charCodeAt(0) === 0xfeff ? text.slice(1) : text;
  }

  /** The line and column of an offset. */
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

  /** Formats the line of an offset: "line 3" or "a.log, line 3". */
  place(offset: number): string {
    const { line, file } = this.position(offset);
    return file === undefined ? `line ${line}` : `${file}, line ${line}`;
  }

  /** Creates an "expected …, found …" error that quotes the text at the offset. */
  expected(what: string, offset: number): HistoryFormatError {
    return this.error(`expected ${what}, found ${this.#found(offset)}`, offset);
  }

  /** Creates an error at an offset. */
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

/**
 * Several files treated as one text, so that an offset identifies both a file and a position. Each file's offsets start
 * at its `base`.
 */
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
