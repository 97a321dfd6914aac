// The commands of docs/store/operations.md.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

const page = readFileSync("docs/store/operations.md", "utf8");

/** The blocks of commands in each section that has any, by its heading. */
export const sections: ReadonlyMap<string, readonly string[]> = new Map(
  page
    .split(/^## /m)
    .map((text) => [text.split("\n")[0]!, text.match(/(?<=^```bash\n).*?(?=^```)/gms) ?? []] as const)
    .filter(([, blocks]) => blocks.length > 0),
);

/** The table "Failures": what to do, by what happened. */
export const cures: ReadonlyMap<string, string> = new Map(
  [...page.split("## Failures")[1]!.matchAll(/^\| ([A-Z].*?) \| (.*) \|$/gm)].map(([, what, cure]) => [what!, cure!]),
);

/** The command in a row of the table "Failures" that begins with a word. */
export const commandIn = (failure: string, word: string): string => {
  const command = new RegExp(`\`(${word}\\b[^\`]*)\``).exec(cures.get(failure) ?? "")?.[1];
  assert(command !== undefined, `the row "${failure}" has no command that begins with ${word}`);
  return command;
};
