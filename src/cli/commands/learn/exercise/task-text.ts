import { toolNames } from "../../../../lab/exercises/toolkit.ts";
import { network, type SystemModel } from "../../../../model/index.ts";
import { counted, grouped } from "../../../../model/text/numbers.ts";
import { propertyTitle } from "../../../../search/text/property-title.ts";
import { widthDefault, wrapText } from "../../../../search/text/terminal-text.ts";
import type { Setup } from "../../../../simulate/index.ts";
import type { Exercise } from "../../../../textbook/exercise.setup.ts";
import { stageTitles } from "./grade.ts";

const meanings: { readonly [Position in SystemModel[keyof SystemModel]]: string } = {
  reliable: "Messages are delayed and reordered, but never duplicated. Between correct processes, none is lost.",
  "fair-loss": "Messages are delayed, reordered, duplicated and lost. One that is sent again and again arrives.",
  arbitrary: "Messages are delayed, reordered, duplicated, lost and forged.",
  "crash-stop": "A process that crashes stays down. It may crash between two sends of one handler.",
  "crash-recovery": "A process may crash and restart. It then has its disk, but neither its state nor its timers.",
  byzantine: "A faulty process may send anything.",
  synchronous: "Delays have a known bound.",
  "eventually-synchronous": "Delays have no bound at first. From an unknown time on, a message takes at most 10 ms.",
  "unknown-bound": "Delays have a bound, but the protocol doesn't know it.",
  asynchronous: "Delays have no bound, and a process may pause. Most messages take about 10 ms or less.",
};

const paragraph = (text: string): string => wrapText(text, widthDefault);

const item = (mark: string, text: string): string =>
  `${mark} ${wrapText(text, widthDefault, " ".repeat(mark.length + 1)).trimStart()}`;

const bullets = (texts: readonly string[]): string => texts.map((text) => item("-", text)).join("\n");

const modelItems = ({ network: links, nodes, timing }: SystemModel, { f = 0 }: Setup): readonly string[] => [
  `Network \`${links}\`. ${meanings[links]} A partition ends eventually.`,
  `Nodes \`${nodes}\`. ${meanings[nodes]}`,
  `Timing \`${timing}\`. ${meanings[timing]}`,
  f === 0
    ? "Liveness is required only if no process stays down."
    : `Liveness is required if at most ${f} of the processes of stage 2 stay${f === 1 ? "s" : ""} down.`,
];

const stageItems = ({ runs, exhaustive, budget }: Exercise, { processes }: Setup): readonly string[] => {
  const { crashesMax, timeoutsMax, statesMax } = exhaustive.bounds;
  const texts = {
    "no-faults": `${grouped(runs["no-faults"])} random runs in which messages are only delayed and reordered.`,
    faults: `${grouped(runs.faults)} random runs, most of ${processes.length} processes, with the faults of the model.`,
    exhaustive: `Every order of events for ${exhaustive.text}, with at most ${crashesMax} crash${crashesMax === 1 ? "" : "es"} and ${counted(timeoutsMax, "timeout")}. With more than ${grouped(statesMax)} states, the stage is undecided.`,
    budget: `At most ${counted(budget.messagesMax, "message")} for ${budget.text}, without faults and with delays of 1 to 10 ms. Messages of a process to itself are free.`,
    processes: "Your code runs as operating-system processes, with sockets, disks and real faults.",
  };
  return Object.entries(texts).map(([stage, text], at) =>
    item(`${at + 1}.`, `**${stageTitles[stage as keyof typeof texts]}.** ${text}`),
  );
};

const rules = [
  `Hand in one file. It may import types from "quorate", and these functions: ${toolNames.map((name) => `\`${name}\``).join(", ")}.`,
  "Keep all data in the state `s` or on `io.disk`. Every other variable is reset before each event.",
  "State, messages and records are plain data. For a table by process id, use a `Map` or a filled array: objects with numbers as keys, arrays with holes, `Infinity`, `NaN` and instances of classes are refused.",
  "Don't change a value after you sent it or wrote it to disk. Send a copy.",
  "Use `io.timers`, `io.clock` and `io.random` for time and chance. `console.log` prints nothing: `io.note(text, ...details)` shows in diagrams.",
  "The stages use different numbers of processes. `io.nodes` lists their ids, and `io.self` is your own.",
];

/** The task of an exercise, in Markdown. */
export const taskText = (exercise: Exercise): string => {
  const { name, title, lesson, task, model, roles } = exercise;
  const setup = exercise.setup(Object.fromEntries(roles.map((role) => [role, network()])), "faults");
  const properties = setup.properties.map(
    ({ id, name: words, kind, text }) => `**${propertyTitle({ property: id, name: words, text })}**, ${kind}. ${text}`,
  );
  const commands = [
    `npx quorate exercise check ${name}.ts  # grade it`,
    `npx quorate studio ${name}.ts          # watch its runs`,
    `npx quorate lab ${lesson.padEnd(name.length + 16)}# the lesson`,
  ];
  const parts = [
    `# ${title}`,
    paragraph(
      `Complete \`${name}.ts\`. The manual explains modules, timers and disks in \`docs/verify/writing-a-protocol.md\`. That file is in your clone of quorate, or else in \`node_modules/quorate\`.`,
    ),
    ["```sh", ...commands, "```"].join("\n"),
    "## Task",
    task,
    "## System model",
    bullets(modelItems(model, setup)),
    "## Properties",
    bullets(properties),
    "## Stages",
    "Each stage checks these properties. Grading stops at the first stage that fails.",
    stageItems(exercise, setup).join("\n"),
    "## Rules",
    bullets(rules),
  ];
  return `${parts.join("\n\n")}\n`;
};
