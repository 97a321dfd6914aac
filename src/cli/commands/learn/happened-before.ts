import type { Command } from "commander";
import type { EventId, TraceEvent } from "../../../model/index.ts";
import { counted } from "../../../model/text/numbers.ts";
import { usage } from "../../../tools/errors/cli-error.ts";
import { exitHolds, exitUnknown, exitViolated } from "../../../tools/errors/exit-code.ts";
import { wrapText } from "../../../tools/reports/text/terminal-text.ts";
import {
  type Causality,
  causalityOf,
  eventText,
  kindsDrawn,
  readTrace,
  TraceError,
  type TraceView,
  viewOf,
} from "../../../tools/trace/index.ts";
import { judgeCut, type Relation, relationsIn } from "../../../tools/trace/view/causal-queries.ts";
import { isStep } from "../../../tools/trace/view/causality.ts";
import { oneLine } from "../../../tools/trace/view/event-text.ts";
import type { Finish } from "../../options/common-options.ts";
import { readInput } from "../../options/input-file.ts";
import { print, printJson, terminalOf } from "../../terminal/terminal.ts";

/** Options of `quorate happened-before`. */
export interface HappenedBeforeFlags {
  readonly cut?: boolean;
  readonly all?: boolean;
  readonly json?: boolean;
}

interface Run {
  readonly view: TraceView;
  readonly causality: Causality;
  readonly listed: readonly TraceEvent[];
}

/** An event to show, and its part in the answer. */
interface Shown {
  readonly id: EventId;
  readonly role?: string;
}

interface Answer {
  readonly sentence: string;
  readonly fields?: object;
  readonly shown: readonly Shown[];
  readonly exitCode: number;
}

const listHint = "Run the command without events to list them.";
const gapText = "the trace has deliveries that do not name their sending";

const processOf = ({ node }: TraceEvent, view: TraceView): string =>
  node === undefined ? "network" : oneLine(view.nameOf(node));

const actionOf = (event: TraceEvent, view: TraceView): string => {
  const text = eventText(event, view, 60);
  const peer = event.peer === undefined ? "?" : oneLine(view.nameOf(event.peer));
  if (event.kind === "send") return `sends ${text} to ${peer}`;
  return event.kind === "deliver" ? `receives ${text} from ${peer}` : text;
};

const findEvent = ({ view, listed }: Run, text: string): TraceEvent => {
  if (/^\d+$/.test(text))
    throw usage(`write an event's id as e${text}. The row numbers of diagrams are not ids. ${listHint}`);
  const words = text.trim().replace(/\s+/g, " ");
  const found = /^e\d+$/.test(text)
    ? view.events.filter(({ id }) => `e${id}` === text)
    : listed.filter((event) => `${processOf(event, view)} ${actionOf(event, view)}`.includes(words));
  if (found.length === 1) return found[0]!;
  if (found.length === 0) throw usage(`the trace has no event "${oneLine(text)}". ${listHint}`);
  const some = found.slice(0, 5).map(({ id }) => `e${id}`);
  throw usage(`"${oneLine(text)}" fits ${counted(found.length, "event")}, such as ${some.join(", ")}. Give one id.`);
};

const listEvents = ({ view, causality, listed }: Run, pivot: TraceEvent | undefined): Answer => {
  if (pivot === undefined)
    return {
      sentence: `${counted(listed.length, "event")}.`,
      shown: listed.map(({ id }) => ({ id })),
      exitCode: exitHolds,
    };
  const relate = relationsIn(view, causality);
  const shown = listed.map(({ id }) => ({ id, role: relate(id, pivot.id) }));
  const count = (relation: Relation): number => shown.filter(({ role }) => role === relation).length;
  const unknown = count("unknown") === 0 ? "" : `, ${count("unknown")} unknown because ${gapText}`;
  return {
    sentence: `Relative to e${pivot.id}: ${count("before")} before, ${count("after")} after, ${count("concurrent")} concurrent${unknown}.`,
    shown,
    exitCode: exitHolds,
  };
};

const compare = ({ view, causality }: Run, a: EventId, b: EventId): Answer => {
  const relation = relationsIn(view, causality)(a, b);
  const [first, last] = relation === "after" ? [b, a] : [a, b];
  const chain = causality.chain(first, last) ?? [];
  const hops = chain.filter(({ by }) => by !== "process");
  const messages = counted(hops.filter(({ by }) => by === "message").length, "message");
  const how = hops.length === 0 ? "in the same process" : `by a chain of ${messages}`;
  const answers: Record<Relation, readonly [string, number]> = {
    before: [`Yes: e${a} happened before e${b}, ${how}.`, exitHolds],
    after: [`No, the reverse: e${b} happened before e${a}, ${how}.`, exitViolated],
    concurrent: [`No: e${a} and e${b} are concurrent. No chain leads from either to the other.`, exitViolated],
    same: ["No: an event does not happen before itself.", exitViolated],
    unknown: [`Unknown: no chain was found between e${a} and e${b}, but ${gapText}.`, exitUnknown],
  };
  const [sentence, exitCode] = answers[relation];
  const ids = new Set([first, ...hops.flatMap(({ from, to }) => [from, to]), last]);
  return { sentence, exitCode, fields: { relation, chain }, shown: [...ids].map((id) => ({ id })) };
};

const checkCut = ({ view }: Run, frontier: readonly TraceEvent[]): Answer => {
  if (
    frontier.length === 0 ||
    !frontier.every(isStep) ||
    new Set(frontier.map(({ node }) => node)).size < frontier.length
  )
    throw usage(`--cut takes one event of each process in the cut: its last one. ${listHint}`);
  const fields = judgeCut(view, frontier);
  const { cut, orphans, inTransit } = fields;
  if (cut === "unknown") return { sentence: `Unknown: ${gapText}.`, fields, shown: [], exitCode: exitUnknown };
  if (cut === "consistent") {
    const shown = inTransit.map(({ send, receipt }) => ({
      id: send,
      role: receipt === null ? "never arrives" : "in transit",
    }));
    return {
      sentence: `The cut is consistent, with ${counted(shown.length, "message")} sent but not received.`,
      fields,
      shown,
      exitCode: exitHolds,
    };
  }
  const shown = orphans.flatMap(({ send, receipt }) => [
    { id: send, role: "outside" },
    { id: receipt!, role: "inside" },
  ]);
  return {
    sentence: `The cut is inconsistent: it has ${counted(orphans.length, "receipt")} without the sending.`,
    fields,
    shown,
    exitCode: exitViolated,
  };
};

const printAnswer = ({ view, causality }: Run, { sentence, fields, shown }: Answer, json: boolean): void => {
  const events = shown.map(({ id, role }) => {
    const event = view.events[view.indexOf(id)]!;
    return { id, role, process: processOf(event, view), vector: causality.vector(id), text: actionOf(event, view) };
  });
  if (json) return printJson({ ...fields, events });
  const { width } = terminalOf();
  const rows = [
    ["id", "", "vector", "process", ""],
    ...events.map(({ id, role = "", process, vector, text }) => [`e${id}`, role, `[${vector.join()}]`, process, text]),
  ];
  const widths = [0, 1, 2, 3].map((column) => rows.reduce((most, row) => Math.max(most, row[column]!.length), 0));
  const lines = rows.map((row) => {
    const head = widths.map((cell, column) => (cell === 0 ? "" : row[column]!.padEnd(cell + 2))).join("");
    const text = wrapText(row[4]!, Math.max(width, head.length + 30), " ".repeat(head.length));
    return (head + text.trimStart()).trimEnd();
  });
  print([wrapText(sentence, width), ...(events.length === 0 ? [] : ["", ...lines])].join("\n"));
};

const readRun = (path: string, all: boolean): Run => {
  try {
    const trace = readTrace(readInput(path));
    const listed = trace.events.filter((event) => isStep(event) && (all || kindsDrawn.has(event.kind)));
    return { view: viewOf(trace), causality: causalityOf(trace), listed };
  } catch (thrown) {
    throw thrown instanceof TraceError ? usage(`${path}, ${thrown.message}`) : thrown;
  }
};

const answerOf = (run: Run, events: readonly TraceEvent[], isCut: boolean): Answer => {
  if (isCut) return checkCut(run, events);
  const [a, b] = events;
  return a === undefined || b === undefined ? listEvents(run, a) : compare(run, a.id, b.id);
};

const happenedBefore = (
  path: string,
  texts: readonly string[],
  { cut = false, all = false, json = false }: HappenedBeforeFlags,
): number => {
  if (!cut && texts.length > 2)
    throw usage("give at most two events, or add --cut. Put a description of several words in quotes.");
  const run = readRun(path, all);
  const answer = answerOf(
    run,
    texts.map((text) => findEvent(run, text)),
    cut,
  );
  printAnswer(run, answer, json);
  return answer.exitCode;
};

const moreHelp = `
Name an event by its id, such as e12, or by a part of its line in the list that
fits no other event, such as "p1 indication enter".

Exit codes: 0 yes, 1 no, 2 unknown because the trace lacks the sending of a
message, 64 bad usage or input.

Example: quorate run clocks/happens-before --trace run.jsonl
         quorate happened-before run.jsonl`;

export const declareHappenedBefore = (command: Command, finish: Finish): void => {
  command
    .description(
      "With two events: did the first happen before the second, and by which chain of messages? With one: lists its past, its future, and what is concurrent. With none: lists the events with their vector timestamps.",
    )
    .argument("<TRACE>", "a trace file")
    .argument("[EVENT...]", "events of the trace")
    .option("--cut", "tell whether a cut is consistent: give the last event of each process that has one in the cut")
    .option("--all", "also list and search the events between the layers of a process")
    .option("--json", "print JSON")
    .addHelpText("after", moreHelp)
    .action((trace, events, flags) => finish(happenedBefore(trace, events, flags)));
};
