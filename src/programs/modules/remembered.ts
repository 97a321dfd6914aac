import { activity } from "../../model/index.ts";
import { exitUsage } from "../../tools/errors/exit-code.ts";

/** The compiler reports a syntax error as bad input. */
const copyOf = ({ name, message, code, exitCode }: NodeJS.ErrnoException & { readonly exitCode?: number }): Error =>
  name === "SyntaxError" || exitCode === exitUsage
    ? new SyntaxError(message)
    : Object.assign(new Error(message), code && { code });

/** Computes each result once in a thread. Remembers errors too, as Node does. */
export const remembered = <Args extends readonly string[], Value>(
  compute: (...args: Args) => Value,
): ((...args: Args) => Value) => {
  const known = new Map<string, () => Value>();
  const outcomeOf = (args: Args): (() => Value) => {
    activity.beat();
    try {
      const value = compute(...args);
      return () => value;
    } catch (thrown) {
      // A new error each time, whose stack has the program's lines.
      return () => {
        throw copyOf(thrown as NodeJS.ErrnoException);
      };
    }
  };
  return (...args) => {
    const key = args.join("\0");
    return known.getOrInsertComputed(key, () => outcomeOf(args))();
  };
};
