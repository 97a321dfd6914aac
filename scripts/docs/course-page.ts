// Generates the tables of the site's page of the course, from the lessons and concepts in src/course/lab/syllabus.
import { type Concept, course } from "../../src/course/lab/syllabus/index.ts";
import { lessonChapters } from "../../src/course/lab/syllabus/lessons.ts";
import { propertyTitle } from "../../src/tools/reports/text/property-title.ts";
import { cell, type Page, withTables } from "./topics.ts";

/** The command that demonstrates a concept, without `npx quorate`. Undefined if there is none. */
export const commandOf = ({ scenarios: [first] = [], command }: Concept): string | undefined =>
  command ?? (first === undefined ? undefined : `run ${first}`);

const verdictOf = (concept: Concept): string => {
  if (concept.violates !== undefined) return `✘ ${propertyTitle({ property: concept.violates, text: "" })}`;
  return commandOf(concept)?.startsWith("run ") === true ? "✔" : "";
};

const row = (concept: Concept): string => {
  const command = commandOf(concept);
  const shown = command === undefined ? "not in the lab yet" : `\`npx quorate ${cell(command)}\``;
  const also = concept.keywords === undefined ? "" : ` *Also: ${concept.keywords.join(", ")}.*`;
  return `| ${cell(concept.name)} | ${cell(concept.text + also)} | ${shown} | ${verdictOf(concept)} |`;
};

const lessonTables = lessonChapters.map(({ title: heading, summary, lessons }, at) =>
  [
    `### ${at + 1}. ${heading}`,
    "",
    summary,
    "",
    "| no. | lesson | the problem |",
    "| --- | --- | --- |",
    ...lessons.map(
      ({ id, number, title, problem }) =>
        `| ${number} | <a href="../../studio/#lesson/${id}" target="_self">${cell(title)}</a> | ${cell(problem)} |`,
    ),
  ].join("\n"),
);

const conceptTables = course.map(({ title, concepts }) =>
  [
    `## ${title}`,
    "",
    "| concept | in a few words | see it | verdict |",
    "| --- | --- | --- | --- |",
    ...concepts.map(row),
  ].join("\n"),
);

export const coursePage = (): Page =>
  withTables("docs/learn/course.md", { lessons: lessonTables.join("\n\n"), concepts: conceptTables.join("\n\n") });
