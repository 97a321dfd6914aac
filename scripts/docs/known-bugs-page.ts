// Generates the site's pages of known bugs.
import { knownBugs } from "../../src/course/lab/catalog/bugs.ts";
import { mutants } from "../../src/course/lab/index.ts";
import type { KnownBug } from "../../src/tools/reports/known-bug.ts";
import { byTopic, cell, type Page, withTables } from "./topics.ts";

const row = ({ id, name, change, violates, equivalent }: KnownBug): string => {
  const listed = mutants.some((mutant) => mutant.id === id) ? `\`${id}\`` : "";
  const effect = equivalent === undefined ? violates.join(", ") : `nothing. ${equivalent}`;
  return `| \`${name}\` | ${listed} | ${cell(change)} | ${cell(effect)} |`;
};

const section = (scenario: string, bugs: readonly KnownBug[]): string =>
  [`## ${scenario}`, "", "| name | id | change | violates |", "| --- | --- | --- | --- |", ...bugs.map(row), ""].join(
    "\n",
  );

const topicPage = (topic: string, bugs: readonly KnownBug[]): string => {
  const sections = [...new Set(bugs.map(({ scenario }) => scenario))].map((id) =>
    section(
      id,
      bugs.filter(({ scenario }) => scenario === id),
    ),
  );
  return `# Known bugs: ${topic}

\`npx quorate run SCENARIO --bug NAME\` shows the changed line and a minimal counterexample.
[The scenarios](../scenarios/${topic}.md) state the properties, and [the overview](../known-bugs.md) has the other topics.

${sections.join("\n")}`;
};

const topicsTable = (): string => {
  const rows = byTopic(knownBugs(), ({ scenario }) => scenario).map(
    ([topic, { length }]) => `| [${topic}](known-bugs/${topic}.md) | ${length} |`,
  );
  return ["| topic | known bugs |", "| --- | ---: |", ...rows].join("\n");
};

export const knownBugsSitePages = (): readonly Page[] => [
  withTables("docs/reference/known-bugs.md", { topics: topicsTable() }),
  ...byTopic(knownBugs(), ({ scenario }) => scenario).map(
    ([topic, bugs]): Page => [`docs/reference/known-bugs/${topic}.md`, topicPage(topic, bugs)],
  ),
];
