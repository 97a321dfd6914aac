// docs/guides/course.md, from the concepts of src/lab/course.
import { type Concept, course } from "../../src/lab/course/index.ts";

const cell = (text: string): string => text.replaceAll("|", "\\|");

/** What a concept is shown by, without `npx quorate`; undefined where nothing shows it. */
export const commandOf = ({ scenarios: [first] = [], command }: Concept): string | undefined =>
  command ?? (first === undefined ? undefined : `run ${first}`);

const row = (concept: Concept): string => {
  const command = commandOf(concept);
  const shown = command === undefined ? "not in the lab yet" : `\`npx quorate ${cell(command)}\``;
  const also = concept.keywords === undefined ? "" : ` *Also: ${concept.keywords.join(", ")}.*`;
  return `| ${cell(concept.name)} | ${cell(concept.text + also)} | ${shown} |`;
};

/** One row for each symbol of a diagram. */
const legend = `  »         │     request          ├────────▸●     a message, sent and delivered
  «         │     indication       ├─▸       │     m1 is sent: it arrives in a later row
  ◇         │     timeout          │m1┄┄┄┄┄┄▸●     m1 arrives
  ✕         │     crash            │m1══════▸●     m1 arrives again
  ╳         │     is down          ├───────✕ │     a message is lost
  ▲         │     recovers         ├┄▸       │     is sent, and does not arrive in this run
  ‖         │     is paused        ◆         │     another fault
  ·         │     a note           ○         │     another event`;

/** The text of docs/guides/course.md. */
export const coursePage = (): string => {
  const concepts = course.flatMap((chapter) => chapter.concepts);
  const shown = concepts.filter((concept) => commandOf(concept) !== undefined).length;
  const chapters = course.map(({ title, concepts: taught }) =>
    [`## ${title}`, "", "| concept | in a few words | see it |", "| --- | --- | --- |", ...taught.map(row), ""].join(
      "\n",
    ),
  );
  return `# A course on distributed systems, with commands

<!-- Written by \`npm run docs:lab\` from src/lab/course; a test compares. Do not edit. -->

The concepts of a course on distributed systems, in the order in which they are taught. ${shown} of ${concepts.length} have a command that shows
them. Many commands run a protocol outside of its assumptions or with a known bug, and print the shortest run in which it
fails, with exit code 1. If all properties hold, \`--story\` adds a run that shows how the protocol works; on a terminal that is
the default. \`npx quorate lab WORDS\` finds the scenarios of a concept and describes them.

The lab does not have distributed hash tables, MapReduce, distributed file systems, Zab, Fast Paxos, EPaxos or Tendermint.

## How to read a diagram

Each process has a column, and time runs down. Numbered rows are steps; what follows from a step has no number.

\`\`\`text
${legend}
\`\`\`

A **request** is what a user asks of the protocol, an **indication** what the protocol reports to its user. \`!\` marks the
events that violate the property. ✔ means that no violation was found, ✘ that there is one, and ? that the search could
not decide.

${chapters.join("\n")}`;
};
