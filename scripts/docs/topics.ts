// The long tables of the lab are on the site only, with a page for each topic. The repository has their introductions.
import assert from "node:assert";
import { readFileSync } from "node:fs";

/** A page of the site: its path and its Markdown. */
export type Page = readonly [path: string, text: string];

/** A page of the manual, with each table in the place of the comment that names it. */
export const withTables = (path: string, tables: { readonly [name: string]: string }): Page => {
  let text = readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");
  for (const [name, table] of Object.entries(tables)) {
    const comment = `<!-- ${name} -->`;
    assert(text.includes(comment), `${path} lacks the line ${comment}`);
    text = text.replace(comment, () => table);
  }
  return [path, text];
};

export const topicOf = (scenarioId: string): string => scenarioId.split("/")[0]!;

/** The items of each topic, in the order of the lab. */
export const byTopic = <T>(items: readonly T[], scenarioOf: (item: T) => string): readonly [string, readonly T[]][] => {
  const topics = new Set(items.map((item) => topicOf(scenarioOf(item))));
  return [...topics].map((topic) => [topic, items.filter((item) => topicOf(scenarioOf(item)) === topic)]);
};

export const cell = (text: string): string => text.replaceAll("|", "\\|").replaceAll("<", "&lt;");
