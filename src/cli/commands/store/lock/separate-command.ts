import type { Command } from "commander";

/** The arguments of `lock` or `elect`, with `--` before the command that they run. */
export interface SeparatedArguments {
  readonly args: readonly string[];
  /** Options of quorate that the user put after the command. */
  readonly trailing: readonly string[];
}

/**
 * Inserts the `--` that a user left out before the command, so that the command keeps its options. There is one
 * exception: options of quorate that take a value and stand at the end of the line still go to quorate. Otherwise `lock
 * a ./job --cluster prod.json` would take the lock on the default cluster.
 */
export const separateCommand = ({ options }: Command, args: readonly string[]): SeparatedArguments => {
  const takesValue = (word = ""): boolean => options.some(({ long, required }) => required && long === word);
  const positions: number[] = [];
  for (let at = 0; at < args.length && args[at] !== "--"; at += takesValue(args[at]) ? 2 : 1)
    if (!args[at]!.startsWith("-")) positions.push(at);
  const [_subcommand, _name, start] = positions;
  if (start === undefined) return { args, trailing: [] };
  let end = args.length;
  while (end > start + 1 && !args.includes("--")) {
    if (takesValue(args[end - 2])) end -= 2;
    else if (takesValue(/^(.*?)=/.exec(args[end - 1]!)?.[1])) end--;
    else break;
  }
  const trailing = args.slice(end);
  return { args: [...args.slice(0, start), ...trailing, "--", ...args.slice(start, end)], trailing };
};
