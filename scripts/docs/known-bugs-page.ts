// Generates docs/reference/known-bugs.md, and the site's page for each topic, from the lab's known bugs.
import { knownBugs } from "../../src/course/lab/catalog/bugs.ts";
import { mutants } from "../../src/course/lab/index.ts";
import type { KnownBug } from "../../src/tools/reports/known-bug.ts";
import { byTopic, cell, type Page, type Place, topicCell, whereTopicsAre } from "./topics.ts";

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

/** The text of docs/reference/known-bugs.md. */
export const knownBugsPage = (place: Place = "repository"): string => {
  const bugs = knownBugs();
  const rows = byTopic(bugs, ({ scenario }) => scenario).map(
    ([topic, { length }]) => `| ${topicCell(place, "known-bugs", topic)} | ${length} |`,
  );
  return `# Known bugs

*Generated from the lab by \`npm run renew\`. Do not edit.*

A *known bug* is a deliberate change to one of the lab's protocols. The lab has ${bugs.length} of them.
\`npx quorate run SCENARIO --bug NAME\` injects a bug, and shows the changed line and a minimal counterexample.

Besides a name, ${mutants.length} of the bugs have an id, such as \`raft/R11\`. [\`quorate mutants\`](../internals/mutants.md) injects
each bug that has an id, and checks that a search finds it. A few of the changes are *equivalent*: they violate no property,
so the command checks that no search reports a violation for them.

${whereTopicsAre(place)}, which lists what each bug changes and which properties it violates.
\`npx quorate lab SCENARIO\` lists the bugs of one scenario.

| topic | known bugs |
| --- | ---: |
${rows.join("\n")}
`;
};

export const knownBugsSitePages = (): readonly Page[] => [
  ["docs/reference/known-bugs.md", knownBugsPage("site")],
  ...byTopic(knownBugs(), ({ scenario }) => scenario).map(
    ([topic, bugs]): Page => [`docs/reference/known-bugs/${topic}.md`, topicPage(topic, bugs)],
  ),
];
