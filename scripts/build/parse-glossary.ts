// Reads the definitions of docs/glossary.md, for the studio and for the search.
import type { GlossaryEntry } from "../../src/course/lab/syllabus/glossary-entry.ts";

/** Parentheses after an abbreviation spell it out. Other parentheses only tell two meanings of a word apart. */
const namesIn = (title: string): readonly string[] =>
  title.split(", ").flatMap((part) => {
    const [, name = part, addition = ""] = /^(.+) \((.+)\)$/.exec(part) ?? [];
    return addition !== "" && name === name.toUpperCase() ? [name, addition] : [name];
  });

const idOf = (title: string): string =>
  title
    .split(", ")[0]!
    .replace(/^([A-Z\d]+) \(.*/, "$1")
    .toLowerCase()
    .match(/[a-z\d]+/g)!
    .join("-");

/** Drops the markup, and the closing reference to the manual, which a hosted studio lacks. */
const plainText = (markdown: string): string =>
  markdown
    .replace(/ See \[[^\]]+\]\([^)]+\)\.$/, "")
    .replaceAll(/\[([^\]]+)\]\([^)]+\)/g, "$1")
    .replaceAll(/[*`]/g, "");

export const parseGlossary = (markdown: string): readonly GlossaryEntry[] =>
  markdown
    .replaceAll("\r\n", "\n")
    .split(/^## /m)
    .slice(1)
    .flatMap((part) => {
      const [section = "", ...paragraphs] = part.trim().split("\n\n");
      return paragraphs.map((paragraph) => {
        const [, title, text] = /^\*\*(.+?)\.\*\* (?:† )?(.+)$/.exec(paragraph.replaceAll("\n", " ")) ?? [];
        if (title === undefined || text === undefined)
          throw new Error(`docs/glossary.md: begin this paragraph with "**Term.** ": ${paragraph.slice(0, 40)}`);
        return { id: idOf(title), title, names: namesIn(title), definition: plainText(text), section };
      });
    });
