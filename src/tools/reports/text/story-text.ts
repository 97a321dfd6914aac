import type { DrawnStory } from "../story.ts";
import { type Terminal, wrapText } from "./terminal-text.ts";

/** Room for the numbers of two rows: `12–15  `. */
const indent = 9;

/** Formats a story: its captions, each with the rows of the diagram that it describes, and then the diagram. */
export const storyText = (story: DrawnStory, { paint, width, ascii }: Terminal): string => {
  const { title, scenes, diagram, settings, violations, omitted } = story;
  const lines = scenes.map(({ caption, rows }) => {
    const dash = ascii ? "-" : "–";
    const numbers =
      rows === null ? "" : rows.first === rows.last ? `${rows.first}` : `${rows.first}${dash}${rows.last}`;
    const text = wrapText(caption, width, " ".repeat(indent));
    return `  ${paint(numbers.padEnd(indent - 2), "cyan")}${text.slice(indent)}`;
  });
  const notes = [
    `This run has its own settings: ${settings}.`,
    ...(omitted === undefined ? [] : [`Not drawn: ${ascii ? omitted.replaceAll("×", "x") : omitted}.`]),
    ...violations.map((violation) => `It violates ${violation}`),
  ].map((note) => wrapText(note, width, "  "));
  return `${paint(title, "bold")}\n${lines.join("\n")}\n\n${diagram.trimEnd()}\n\n${notes.join("\n")}`;
};
