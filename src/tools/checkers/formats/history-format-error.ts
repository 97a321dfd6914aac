/** Thrown if a recorded history is malformed. The message gives the position, what was expected and what was found. */
export class HistoryFormatError extends Error {
  override readonly name: string = "HistoryFormatError";
  /** Identifies the error where `instanceof` does not work, such as across workers. */
  readonly code: "HISTORY_FORMAT" = "HISTORY_FORMAT";
  /** The line number, starting at 1. */
  readonly line: number;
  /** The column, starting at 1, in UTF-16 code units. */
  readonly column: number;

  /** The file name, if the history has several files. */
  readonly file: string | undefined;

  constructor(message: string, { line, column, file }: TextPosition) {
    super(`${file === undefined ? "" : `${file}, `}line ${line}, column ${column}: ${message}`);
    this.line = line;
    this.column = column;
    this.file = file;
  }
}

/** A position in a text. Lines and columns start at 1. */
export interface TextPosition {
  readonly line: number;
  readonly column: number;
  /** The file name, if the history has several files. */
  readonly file?: string;
}
