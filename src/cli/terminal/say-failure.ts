import { placeOfException } from "../../model/text/source-line.ts";
import { isAccessRefusal } from "../../service/replication/access-control.ts";
import { packageVersion } from "../../service/wire/package-version.ts";
import { type Failure, failureOf, quoteMark } from "../../tools/errors/cli-error.ts";
import { exitFault, exitUsage } from "../../tools/errors/exit-code.ts";
import { escapeControls } from "../../tools/reports/text/terminal-text.ts";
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

const messageLines = (message: string): readonly string[] => {
  const quoteAt = message.indexOf(`\n${quoteMark}`);
  if (quoteAt < 0) return [`quorate: ${asSentence(message)}`];
  const sentence = asSentence(message.slice(0, quoteAt)).replace(/:\.$/, ":");
  return [
    `quorate: ${sentence}`,
    ...message
      .slice(quoteAt + 1)
      .split("\n")
      .map(escapeControls),
  ];
};

/** An error as one sentence. For an internal error, also a request to report it, and the details that a report needs. */
export const failureLines = (thrown: unknown): { readonly exitCode: number; readonly lines: readonly string[] } => {
  const { exitCode, message, at } = commandFailureOf(thrown);
  const where = at === undefined ? "" : ` at ${at},`;
  const report = [
    "This is an internal error of quorate. Please report it with the command that you ran and this line:",
    `quorate ${packageVersion},${where} Node ${process.versions.node}, ${process.platform}-${process.arch}`,
  ];
  return { exitCode, lines: [...messageLines(message), ...(exitCode === exitFault ? report : [])] };
};

/** Prints an error to stderr, and returns the exit code. */
export const sayFailure = (thrown: unknown): number => {
  const { exitCode, lines } = failureLines(thrown);
  const wrappedCount = exitCode === exitFault ? 2 : 1;
  for (const line of lines.slice(0, wrappedCount)) complain(line);
  // The details are not wrapped, so that they can be copied.
  for (const line of lines.slice(wrappedCount)) process.stderr.write(`${line}\n`);
  return exitCode;
};

/** Like `sayFailure`, for a promise that nobody awaits. It may come from a user's state machine or protocol. */
export const sayRejection = (reason: unknown): number => {
  const { exitCode, message } = commandFailureOf(reason);
  const place = placeOfException(reason);
  if (exitCode !== exitFault || place === undefined) return sayFailure(reason);
  complain(`quorate: a promise that nobody awaits was rejected at ${place}: ${asSentence(message)}`);
  complain("A state machine or a protocol must not call async functions.");
  return exitCode;
};
