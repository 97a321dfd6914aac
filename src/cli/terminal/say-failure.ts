import { packageVersion } from "../../service/wire/package-version.ts";
import { failureOf } from "../../tools/errors/cli-error.ts";
import { exitFault } from "../../tools/errors/exit-code.ts";
import { complain } from "./terminal.ts";

/** An error message as one sentence on one line. */
export const asSentence = (message: string): string => {
  const sentence = message.replace(/^quorate: /, "").replaceAll(/\s*\n\s*/g, " ");
  return /[.!?`]$/.test(sentence) ? sentence : `${sentence}.`;
};

/**
 * Prints an error to stderr as one sentence. For an internal error, also asks for a report and prints the details that
 * it needs. Returns the exit code.
 */
export const sayFailure = (thrown: unknown): number => {
  const { exitCode, message, at } = failureOf(thrown);
  complain(`quorate: ${asSentence(message)}`);
  if (exitCode !== exitFault) return exitCode;
  const where = at === undefined ? "" : ` at ${at},`;
  complain("This is an internal error of quorate. Please report it with the command that you ran and this line:");
  process.stderr.write(
    `quorate ${packageVersion},${where} Node ${process.versions.node}, ${process.platform}-${process.arch}\n`,
  );
  return exitCode;
};
