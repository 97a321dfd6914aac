// The commands below a counterexample. A replay string appears at most once, and only if a short name is not enough.

import { grouped } from "../../../model/text/numbers.ts";
import type { DrawnViolation } from "../draw-violation.ts";
import { type Terminal, wrapText } from "./terminal-text.ts";

/**
 * The words that follow the replay string in a command, quoted for the user's shell. If the scenario comes from a file,
 * they name that file.
 */
export type QuotedWords = readonly string[];

/** A longer replay string fills more than a page of a terminal. */
const replayLengthMax = 4_000;

const commandText = (command: string, run: string, file: QuotedWords): string =>
  ["npx quorate", command, run, ...file].join(" ");

/** The studio loads one version of a file, so it cannot show an upgrade. */
const isUpgrade = (file: QuotedWords): boolean => file.includes("--upgrade-from");

/** The command that opens a run in the browser, if the run has a short name. */
export const studioText = (
  name: string | undefined,
  { paint }: Terminal,
  file: QuotedWords,
  isStory = false,
): readonly string[] =>
  name === undefined || isUpgrade(file)
    ? []
    : [
        paint(`See it in the browser${isStory ? "" : ", and change it there"}:`, "dim"),
        commandText("studio", name, file),
      ];

/** The commands that replay a run and open it in the browser. */
export const replayText = (
  {
    replay,
    unshrunkReplay = replay,
    hash,
    isStory,
  }: Pick<DrawnViolation, "unshrunkReplay" | "hash" | "isStory"> & { readonly replay: string },
  terminal: Terminal,
  file: QuotedWords,
): string => {
  const { paint, width, nameReplay, isReadHere } = terminal;
  const name = nameReplay?.(replay);
  const head = hash === undefined ? "Replay it" : `Replay it, hash ${hash}`;
  if (name !== undefined && (isReadHere === true || isStory === true)) {
    const hint = paint(`${head} (add --json to get a string for other machines):`, "dim");
    return [hint, commandText("replay", name, file), ...studioText(name, terminal, file, isStory)].join("\n");
  }
  const isTooLong = replay.length > replayLengthMax && unshrunkReplay.length < replay.length;
  const why = `The replay string of the shrunk run has ${grouped(replay.length)} characters; --json prints it. This command replays the first violating run, before shrinking:`;
  const browser =
    name === undefined && !isUpgrade(file)
      ? [paint("With studio in place of replay, it opens in the browser.", "dim")]
      : [];
  return [
    paint(isTooLong ? wrapText(why, width) : `${head}:`, "dim"),
    commandText("replay", isTooLong ? unshrunkReplay : replay, file),
    ...studioText(name, terminal, file, isStory),
    ...browser,
  ].join("\n");
};
