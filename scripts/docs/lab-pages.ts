// Generates the site's pages of scenarios from the output of `quorate lab --json`.
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { byTopic, cell, type Page, topicOf, withTables } from "./topics.ts";

export interface Property {
  readonly id: string;
  readonly kind: string;
  readonly text: string;
}

export interface Model {
  readonly network: string;
  readonly nodes: string;
  readonly timing: string;
}

export interface Scenario {
  readonly id: string;
  readonly title: string;
  readonly model: Model;
  /** Further claimed models, if there is no single weakest one. */
  readonly alsoModels?: readonly Model[];
  readonly properties: readonly Property[];
  /** Properties that the scenario explicitly doesn't guarantee. */
  readonly notClaimed?: readonly { readonly id: string; readonly text: string }[];
}

const root = fileURLToPath(new URL("../..", import.meta.url));

/**
 * The property ids of Cachin, Guerraoui, Rodrigues 2011, as a prefix and its highest number. A higher number with the
 * same prefix is an id of this project.
 */
const bookIds: readonly (readonly [letters: string, last: number])[] = [
  ["FLL", 3],
  ["SL", 2],
  ["PL", 3],
  ["FPL", 4],
  ["LPL", 3],
  ["AL", 3],
  ["PFD", 2],
  ["EPFD", 2],
  ["LE", 2],
  ["ELD", 2],
  ["BEB", 3],
  ["RB", 4],
  ["URB", 4],
  ["FRB", 5],
  ["CRB", 5],
  ["PB", 3],
  ["BCB", 4],
  ["BRB", 5],
  ["ONRR", 2],
  ["ONAR", 2],
  ["NNAR", 2],
  ["TOB", 5],
  ["RSM", 3],
  ["C", 4],
  ["NBAC", 5],
];

/** Whether the id is that of a property in the book. */
export const isOfTheBook = (id: string): boolean => {
  const [, letters = "", number = ""] = /^([A-Z]+)(\d+)$/.exec(id) ?? [];
  return bookIds.some(([known, last]) => known === letters && Number(number) >= 1 && Number(number) <= last);
};

/** The scenarios as `quorate lab --json` prints them. */
export const lab = (): readonly Scenario[] => {
  const { status, stdout, stderr } = spawnSync(process.execPath, [join(root, "bin", "quorate.mjs"), "lab", "--json"], {
    encoding: "utf8",
    maxBuffer: 64 * 1024 * 1024,
  });
  if (status !== 0) throw new Error(`quorate lab --json ended with ${status}: ${stderr}`);
  return (JSON.parse(stdout) as { readonly scenarios: readonly Scenario[] }).scenarios;
};

const section = ({ id, title, model, alsoModels = [], properties, notClaimed = [] }: Scenario): string => {
  const claimed = [model, ...alsoModels].map(({ network, nodes, timing }) => `${network} × ${nodes} × ${timing}`);
  const rows = [
    ...properties.map(({ id: property, kind, text }) => `| ${property} | ${kind} | ${cell(text)} |`),
    ...notClaimed.map(({ id: property, text }) => `| ${property} | not claimed | ${cell(text)} |`),
  ];
  return `## ${id}

${cell(title)}. <a href="../../../studio/#${id}" target="_self">Open it in the studio</a>.

Claimed model: ${claimed.join("; also ")}.

| id | kind | property |
| --- | --- | --- |
${rows.join("\n")}
`;
};

const topicPage = (topic: string, scenarios: readonly Scenario[]): string => `# Scenarios: ${topic}

\`npx quorate lab ID\` shows a scenario's parameters, and the commands that break it. [The overview](../scenarios.md)
explains claimed models and property ids.

${scenarios.map(section).join("\n")}`;

/** A table of this project's own property ids, with their texts and the topics that use them. */
const ownProperties = (scenarios: readonly Scenario[]): string => {
  const own = new Map<string, { readonly texts: Set<string>; readonly topics: Set<string> }>();
  for (const scenario of scenarios) {
    for (const { id, text } of scenario.properties) {
      if (isOfTheBook(id)) continue;
      const known = own.get(id) ?? { texts: new Set<string>(), topics: new Set<string>() };
      known.texts.add(text);
      known.topics.add(topicOf(scenario.id));
      own.set(id, known);
    }
  }
  const lines = [...own].map(
    ([id, { texts, topics }]) => `| ${id} | ${[...texts].map(cell).join("<br>")} | ${[...topics].join(", ")} |`,
  );
  return ["| id | property | used in |", "| --- | --- | --- |", ...lines].join("\n");
};

const topicsTable = (scenarios: readonly Scenario[]): string => {
  const rows = byTopic(scenarios, ({ id }) => id).map(
    ([topic, ofTopic]) => `| [${topic}](scenarios/${topic}.md) | ${ofTopic.map(({ id }) => `\`${id}\``).join(", ")} |`,
  );
  return ["| topic | scenarios |", "| --- | --- |", ...rows].join("\n");
};

export const scenariosSitePages = (scenarios: readonly Scenario[]): readonly Page[] => [
  withTables("docs/reference/scenarios.md", { topics: topicsTable(scenarios), properties: ownProperties(scenarios) }),
  ...byTopic(scenarios, ({ id }) => id).map(
    ([topic, ofTopic]): Page => [`docs/reference/scenarios/${topic}.md`, topicPage(topic, ofTopic)],
  ),
];
