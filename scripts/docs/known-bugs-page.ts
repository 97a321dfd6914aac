// Generates docs/reference/known-bugs.md from the lab's known bugs.
import { type KnownBug, knownBugs } from "../../src/lab/catalog/bugs.ts";
import { mutants } from "../../src/lab/index.ts";

const cell = (text: string): string => text.replaceAll("|", "\\|").replaceAll("<", "&lt;");

const row = ({ id, name, change, violates, equivalent }: KnownBug): string => {
  const listed = mutants.some((mutant) => mutant.id === id) ? `\`${id}\`` : "";
  const effect = equivalent === undefined ? violates.join(", ") : `nothing. ${equivalent}`;
  return `| \`${name}\` | ${listed} | ${cell(change)} | ${cell(effect)} |`;
};

const section = (scenario: string, bugs: readonly KnownBug[]): string =>
  [`## ${scenario}`, "", "| name | id | change | violates |", "| --- | --- | --- | --- |", ...bugs.map(row), ""].join(
    "\n",
  );

export const knownBugsPage = (): string => {
  const bugs = knownBugs();
  const scenarios = [...new Set(bugs.map(({ scenario }) => scenario))];
  const sections = scenarios.map((id) =>
    section(
      id,
      bugs.filter(({ scenario }) => scenario === id),
    ),
  );
  return `# Known bugs

*Generated from the lab by \`npm run docs:lab\`. Do not edit.*

The lab has ${bugs.length} faulty versions of its protocols. \`npx quorate run SCENARIO --bug NAME\` shows the changed line
and a minimal counterexample. The ${mutants.length} that have an id are also those of
[\`quorate mutants\`](../internals/mutants.md). A change that violates nothing is *equivalent*: no search may report it.

${sections.join("\n")}`;
};
