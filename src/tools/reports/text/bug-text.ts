import type { BugReport, ChangedRule, KnownBug } from "../known-bug.ts";
import { type Terminal, wrapText } from "./terminal-text.ts";

const marked = (mark: "-" | "+", text: string): readonly string[] =>
  text === "" ? [] : text.split("\n").map((line) => `  ${mark} ${line}`);

const asSentence = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1).replace(/([^.!?])$/, "$1.");

/** The first sentence of a comment. */
const firstSentence = (text: string): string => /^.*?[.!?](?= |$)/.exec(text)?.[0] ?? text;

const placeText = ({ file, line }: ChangedRule["correct"]): string => (line === undefined ? file : `${file}:${line}`);

const changeText = ({ about, correct, wrong, asked }: ChangedRule, { paint, width }: Terminal): string =>
  [
    `  ${paint(placeText(correct), "bold")}`,
    ...(about === undefined ? [] : [paint(wrapText(firstSentence(about), width, "  "), "dim")]),
    ...marked("-", correct.text).map((line) => paint(line, "red")),
    ...marked("+", wrong).map((line) => paint(line, "green")),
    ...(asked === undefined ? [] : [paint(wrapText(`Used in ${placeText(asked)}: ${asked.text}`, width, "  "), "dim")]),
  ].join("\n");

/** What is wrong in words, and the changed lines as a diff from the correct protocol to the faulty one. */
export const bugText = ({ name, change, changes, equivalent }: BugReport, terminal: Terminal): string => {
  const { paint, width } = terminal;
  const kind = equivalent === undefined ? "With a known bug:" : "With an equivalent change:";
  const words = [change, ...(equivalent === undefined ? [] : [equivalent])].map(asSentence).join(" ");
  const head = `${paint(kind, "bold")} ${name}\n${wrapText(words, width)}`;
  return [head, ...changes.map((one) => changeText(one, terminal))].join("\n\n");
};

/** Explains why there is no verdict if a search with a known bug finds no violation. */
export const missedBugClause = "The bug was not reproduced, so this search is undecided.";

/** The text that replaces the verdicts if the bug was missed. `remedy` says how to search further. */
export const missedBugText = (
  { wasInterrupted }: { readonly wasInterrupted?: true },
  remedy: string,
  { paint, width }: Terminal,
): string => {
  const advice =
    wasInterrupted === true
      ? "The search was interrupted."
      : `${remedy} Another system model or other parameters may hide the bug.`;
  return `${paint(wrapText(missedBugClause, width), "bold")}\n${wrapText(advice, width)}`;
};

/** The known bugs of a scenario, each with the command that runs it. */
export const bugListText = (
  command: "run" | "explore",
  scenario: string,
  bugs: readonly KnownBug[],
  { paint, width }: Terminal,
): string => {
  if (bugs.length === 0) return `The scenario ${scenario} has no known bug.\n`;
  const entries = bugs.map(({ name, change, equivalent }) => {
    const words = equivalent === undefined ? asSentence(change) : `${asSentence(change)} Equivalent: ${equivalent}`;
    return `  ${paint(name, "cyan")}\n${wrapText(words, width, "      ")}`;
  });
  const foot = paint(`Run one: npx quorate ${command} ${scenario} --bug ${bugs[0]!.name}`, "dim");
  return `Known bugs of ${scenario}:\n\n${entries.join("\n")}\n\n${foot}\n`;
};
