import { isError, isTypeError } from "../../../model/plain/realm.ts";
import { isThrownByExercise } from "../scenario/graders-modules.ts";
import type { Setup } from "../scenario/scenario.ts";

/**
 * Matches the errors for mutating a frozen value: the engine's, and the one that `freeze` throws for a Map or a Set.
 */
const frozenChange = /object is not extensible|read only property|Cannot delete property|Cannot redefine|is frozen:/;

/** Captures the file and the line of a stack frame. The path may have parentheses, as in `raft (1).ts`. */
const frame = /^\s*at (?:[^(]*\((?=.*\)$)|(?:async )?(?!.*\)$))(?!eval at )(.+):(\d+):\d+\)?$/;

const framesIn = (trace: string): readonly (readonly [file: string, line: string])[] =>
  trace.split("\n").flatMap((line) => {
    const [, file, number] = frame.exec(line.trimEnd()) ?? [];
    return file === undefined || number === undefined ? [] : [[file.replace("file://", ""), number] as const];
  });

/** Path prefixes of this package's code in stack traces. In a single-file bundle, the prefix is that file. */
const packagePrefixes = (): readonly string[] => {
  const [own = ""] = framesIn(new Error("here").stack ?? "")[0] ?? [];
  const [, root, slash] = /^(.*[\\/])(?:src|dist)([\\/])/.exec(own) ?? [];
  // Both folders can appear, because source maps apply only to modules loaded after they are enabled.
  if (root !== undefined) return [`${root}src${slash}`, `${root}dist${slash}`];
  return [/^https?:.*\/chunks\//.exec(own)?.[0] ?? own];
};

let own: readonly string[] | null = null;

/** The innermost stack frame outside this package, as `file.ts:12`; empty if there is none. */
export const sourceLineOf = (trace: string): string => {
  own ??= packagePrefixes();
  const outside = framesIn(trace).find(
    ([file]) => !own!.some((folder) => file.startsWith(folder)) && !file.startsWith("node:"),
  );
  return outside === undefined ? "" : `${outside[0].replace(/^.*[\\/]/, "")}:${outside[1]}`;
};

const changeAfterSending = "what was sent, written or indicated must not change; modify a copy instead";

const isChangeAfterSending = (thrown: unknown): boolean => isTypeError(thrown) && frozenChange.test(thrown.message);

/** The line of user code that threw an exception, as `file.ts:12`. */
export const placeOfException = (thrown: unknown): string | undefined => {
  if (!isError(thrown)) return undefined;
  const { stack = "", message } = thrown;
  // The stack begins with the message, which may quote another stack.
  const frames = String(message).includes("\n") ? stack.replace(message, "") : stack;
  return sourceLineOf(frames) || undefined;
};

/** The message of an exception, with the line of user code that threw it. */
export const messageWithLine = (thrown: unknown): string => {
  if (!isError(thrown)) return String(thrown);
  const place = placeOfException(thrown);
  return place === undefined ? thrown.message : `${thrown.message} (${place})`;
};

/** Describes an exception from a handler. */
export const thrownText = (thrown: unknown): string => {
  const text = messageWithLine(thrown);
  return isChangeAfterSending(thrown) ? `${text}: ${changeAfterSending}` : text;
};

/** What a process does wrong if `to` is not one of `count` processes. `for … in` and `Object.keys` give strings. */
export const unknownReceiverText = (to: unknown, count: number): string =>
  typeof to === "string"
    ? `sends to ${JSON.stringify(to)}, which is a string and not the number of a process`
    : `sends to process ${to}, and the last one is ${count - 1}`;

/** What is known of an exception from a handler, beside its text. */
export interface ExceptionFacts {
  /** The run grades a hand-in, and a module of the exercise has thrown. */
  readonly isInExercise?: true;
  /** The handler has changed a value that it had sent, written or indicated. */
  readonly isChangeAfterSending?: true;
}

export const factsOfException = (thrown: unknown, processes: Setup["processes"]): ExceptionFacts => ({
  ...(isThrownByExercise(thrown, processes) && { isInExercise: true }),
  ...(isChangeAfterSending(thrown) && { isChangeAfterSending: true }),
});
