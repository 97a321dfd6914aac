import { isAccessRefusal } from "../../service/replication/access-control.ts";
import { packageVersion } from "../../service/wire/package-version.ts";
import { type Failure, failureOf } from "../../tools/errors/cli-error.ts";
import { exitFault, exitUsage } from "../../tools/errors/exit-code.ts";
import { complain } from "./terminal.ts";

/** An error message as one sentence on one line. */
export const asSentence = (message: string): string => {
  const sentence = message.replace(/^quorate: /, "").replaceAll(/\s*\n\s*/g, " ");
  return /[.!?`]$/.test(sentence) ? sentence : `${sentence}.`;
};

/** Like `failureOf`, but a request that was refused for lack of rights counts as bad usage: a retry does not help. */
export const commandFailureOf = (thrown: unknown): Failure => {
  const { code, why } = Object(thrown) as { readonly code?: unknown; readonly why?: unknown };
  return { ...failureOf(thrown), ...(code === "OPERATOR" && isAccessRefusal(why) && { exitCode: exitUsage }) };
};

/**
 * Prints an error to stderr as one sentence. For an internal error, also asks for a report and prints the details that
 * it needs. Returns the exit code.
 */
export const sayFailure = (thrown: unknown): number => {
  const { exitCode, message, at } = commandFailureOf(thrown);
  complain(`quorate: ${asSentence(message)}`);
  if (exitCode !== exitFault) return exitCode;
  const where = at === undefined ? "" : ` at ${at},`;
  complain("This is an internal error of quorate. Please report it with the command that you ran and this line:");
  process.stderr.write(
    `quorate ${packageVersion},${where} Node ${process.versions.node}, ${process.platform}-${process.arch}\n`,
  );
  return exitCode;
};
