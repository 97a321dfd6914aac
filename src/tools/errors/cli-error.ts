import { errorText } from "../../service/host/error-text.ts";
import { exitFault, exitMissing, exitStorage, exitUnavailable, exitUsage } from "./exit-code.ts";

/** Ends the command with one sentence and an exit code. */
export class CliError extends Error {
  override readonly name: string = "CliError";
  /** Identifies this class where `instanceof` does not work, as for errors from a worker. */
  readonly code: "CLI" = "CLI";
  readonly exitCode: number;

  constructor(exitCode: number, message: string, options?: ErrorOptions) {
    super(message, options);
    this.exitCode = exitCode;
  }
}

/** Bad usage or bad input. The message names the cause and the remedy. */
export const usage = (message: string): CliError => new CliError(exitUsage, message);

/** Something is missing on this machine. The message names the remedy. */
export const missing = (message: string): CliError => new CliError(exitMissing, message);

/** Begins each line of another program's output in a message. From the first such line on, the command keeps the lines. */
export const quoteMark = "  | ";

/** Another program's output, for the end of a message. */
export const quotedLines = (output: string): string => quoteMark + output.replaceAll("\n", `\n${quoteMark}`);

/** How a command failed, as plain data: it crosses worker boundaries. */
export interface Failure {
  readonly exitCode: number;
  readonly message: string;
  /** Source position, for a report of an internal error. */
  readonly at?: string | undefined;
}

/**
 * Exit codes by the `code` of an error. Supervisors rely on them: after `exitUnavailable` a restart may succeed with
 * nothing changed, after `exitUsage` and `exitStorage` it cannot.
 */
const exitCodes: ReadonlyMap<string, number> = new Map([
  ["ARGUMENT", exitUsage],
  ["BACKUP", exitUsage],
  ["CERTIFICATE", exitUsage],
  ["COMMAND", exitUnavailable],
  ["COMPACTED", exitUsage],
  ["CONFIGURATION", exitUsage],
  ["DIRECTORY_LOCKED", exitUnavailable],
  ["DIRECTORY_REFUSED", exitUsage],
  ["DISK_FULL", exitUnavailable],
  ["DOWNLOAD", exitUnavailable],
  ["HISTORY_FORMAT", exitUsage],
  ["INITIAL_VALUE", exitUsage],
  ["KEY_VALUE", exitUsage],
  ["LISTEN", exitUnavailable],
  ["LOCK_LOST", exitUnavailable],
  ["LOG_CORRUPT", exitStorage],
  ["MACHINE_STATE", exitUsage],
  ["OPERATOR", exitUnavailable],
  ["QUERY", exitUnavailable],
  ["RANGE_BROKEN", exitUnavailable],
  ["SNAPSHOT_VERSION", exitUsage],
  ["STORAGE_FAILED", exitStorage],
  ["TRACE_FORMAT", exitUsage],
  ["UNSUPPORTED", exitUsage],
  ["USAGE", exitUsage],
]);

/** Exceptions to `exitCodes`, by the error's `code` and that of its cause. */
const exitCodesByCause: ReadonlyMap<string, number> = new Map([
  // The clock may not be set yet at boot.
  ["CERTIFICATE CERT_NOT_YET_VALID", exitUnavailable],
  // This user may not open the port.
  ["LISTEN EACCES", exitUsage],
]);

const codeOf = (value: unknown): unknown => (value as { readonly code?: unknown } | undefined)?.code;

const exitCodeOfError = (error: Error): number | undefined => {
  const code = codeOf(error);
  // Running out of file descriptors is temporary, whichever operation failed.
  if ([code, codeOf(error.cause)].some((each) => each === "EMFILE" || each === "ENFILE")) return exitUnavailable;
  if (typeof code !== "string") return undefined;
  return exitCodesByCause.get(`${code} ${codeOf(error.cause)}`) ?? exitCodes.get(code);
};

/** The first stack frame in this package, relative to its folder. */
const placeOf = ({ stack = "" }: Error): string | undefined => /(?:dist|src)\/[^\s)]+:\d+:\d+/.exec(stack)?.[0];

/** Turns an error into an exit code and a message. An unexpected error is an internal error. */
export const failureOf = (thrown: unknown): Failure => {
  if (thrown instanceof CliError) return { exitCode: thrown.exitCode, message: thrown.message };
  if (!(thrown instanceof Error)) return { exitCode: exitFault, message: String(thrown) };
  const exitCode = exitCodeOfError(thrown);
  const message = errorText(thrown);
  if (exitCode !== undefined) return { exitCode, message };
  return { exitCode: exitFault, message, at: placeOf(thrown) };
};
