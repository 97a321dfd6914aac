import { describe, traceFormat, traceVersion } from "../../../model/index.ts";
import { TraceError } from "./trace-error.ts";
import type { RawRecord } from "./trace-record.ts";

/** Converts the lines of one format version to the next version. */
export interface Migration {
  readonly header: (raw: RawRecord) => RawRecord;
  readonly event: (raw: RawRecord) => RawRecord;
}

/**
 * The migrations, keyed by the version that they convert from. When you increase `traceVersion`, add an entry here and
 * keep a file of the old version in test/corpus/traces.
 */
const migrations: ReadonlyMap<number, Migration> = new Map();

/** The error for a file that `exportJson` wrote, where a trace file is expected. */
export const exportGivenError = (): TraceError =>
  new TraceError("this is an export for other programs, not a trace; give the file it was exported from");

/** The error for a file that does not start with a trace header. */
export const wrongFileTypeError = (line: string): TraceError =>
  new TraceError(
    `this is not a trace file: expected it to begin with {"format":"${traceFormat}","version":${traceVersion},…}, found ${JSON.stringify(line.slice(0, 40))}; give a file that --trace FILE wrote`,
  );

/** Reads the format version from the first line. Throws TraceError if the line is not a trace header. */
const versionOf = (raw: RawRecord): number => {
  const { format, version, header } = raw as { readonly [field: string]: unknown };
  if (format === undefined && header !== undefined) throw exportGivenError();
  if (format !== traceFormat) throw wrongFileTypeError(JSON.stringify(raw));
  if (!Number.isSafeInteger(version) || (version as number) < 1) {
    throw new TraceError(`version: expected a positive integer, found ${describe(version, 40)}; restore this line`);
  }
  return version as number;
};

/**
 * The combined migration from the version in `firstLine` to version `current`.
 *
 * @throws TraceError if the line is not a header, or its version is newer than `current`.
 */
export const migrationFor = (
  firstLine: RawRecord,
  current: number = traceVersion,
  table: ReadonlyMap<number, Migration> = migrations,
): Migration => {
  const version = versionOf(firstLine);
  if (version > current) {
    throw new TraceError(
      `this is version ${version} of the trace format and this quorate reads up to ${current}; update quorate`,
    );
  }
  const steps: Migration[] = [];
  for (let from = version; from < current; from++) {
    const step = table.get(from);
    if (step === undefined)
      throw new TraceError(`traces of version ${from} can no longer be read; use an older quorate`);
    steps.push(step);
  }
  return {
    header: (raw) => ({ ...steps.reduce((line, step) => step.header(line), raw), version: current }),
    event: (raw) => steps.reduce((line, step) => step.event(line), raw),
  };
};
