/**
 * A trace cannot be read or written, because it is malformed, has a newer version or exceeds a limit. The message
 * states the line, if there is one, the problem and the remedy.
 */
export class TraceError extends Error {
  override readonly name: string = "TraceError";
  /** Identifies the error where `instanceof` does not work, such as across worker threads. */
  readonly code: "TRACE_FORMAT" = "TRACE_FORMAT";
  /** The line number, where 1 is the header; undefined if the trace did not come from a file. */
  readonly line: number | undefined;

  constructor(message: string, line?: number) {
    super(line === undefined ? message : `line ${line}: ${message}`);
    this.line = line;
  }
}
