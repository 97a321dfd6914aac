import { escaped } from "../../../trace/svg/markup.ts";
import type { CallCounts } from "../call-counts.ts";
import {
  clientOf,
  placeOf,
  type RecordedVerdict,
  startText,
  type ToldCulprit,
  type ToldMoment,
  type ToldOperation,
} from "../recorded-verdict.ts";
import { intervalFigure } from "./interval-figure.ts";
import { pageStyle } from "./page-style.ts";

/** The content of an HTML report. */
export interface HistoryPage {
  /** Usually the name of the history file. */
  readonly title: string;
  readonly format: string;
  readonly model: string;
  readonly consistency: string;
  /** All operations of the history, in the order of invocation. */
  readonly operations: readonly ToldOperation[];
  readonly verdict: RecordedVerdict;
  /** Notes on how the history was interpreted. */
  readonly notes?: readonly string[];
  /** How the calls of each function ended. */
  readonly calls?: readonly CallCounts[];
  /** Sentences about the history's errors and unread fields. */
  readonly remarks?: readonly string[];
}

/** The number of operations drawn before and after the one that cannot be linearized. */
const shownBefore = 240;
const shownAfter = 60;
/** Limits on the operations drawn for a history that holds: per key, and in total. */
const shownOfKeyMax = 1_000;
const shownMax = 6_000;
const expandedKeysMax = 3;

const paragraph = (text: string, className = ""): string =>
  `<p${className === "" ? "" : ` class="${className}"`}>${escaped(text)}</p>`;

const row = (cells: readonly string[], isBad: boolean): string =>
  `<tr${isBad ? ' class="bad"' : ""}>${cells.map((cell, at) => `<td${at === 2 || at === 4 ? ' class="op"' : ""}>${escaped(cell)}</td>`).join("")}</tr>`;

const table = ({ operations, misfit, best }: ToldCulprit): string => {
  const steps = new Map((best ?? []).map(({ operation, state }, at) => [operation, { number: at + 1, state }]));
  const rows = operations.map((operation, at) => {
    const step = steps.get(at);
    const order = at === misfit ? "does not fit" : `${step?.number ?? ""}`;
    return row(
      [
        placeOf(operation),
        clientOf(operation),
        operation.text,
        ...(best === undefined ? [] : [order, step?.state ?? ""]),
      ],
      at === misfit,
    );
  });
  const heads = ["line", "process", "operation", ...(best === undefined ? [] : ["order", "state after"])];
  return `<table><thead><tr>${heads.map((head) => `<th>${head}</th>`).join("")}</tr></thead><tbody>${rows.join("\n")}</tbody></table>`;
};

const numbersOf = ({ best = [] }: ToldCulprit): ReadonlyMap<number, number> =>
  new Map(best.map(({ operation }, at) => [operation, at + 1]));

const startStates = (culprit: ToldCulprit): string => {
  const text = startText(culprit);
  return text === undefined ? "" : paragraph(text);
};

const cycle = ({ steps = [], operations }: ToldCulprit): string => {
  const nameOf = (at: number): string => operations[at]!.name ?? operations[at]!.text;
  const items = steps.map(
    ({ from, to, dependency, sentence }) =>
      `<li><b>${escaped(`${nameOf(from)} → ${nameOf(to)}`)}</b> (${dependency}): ${escaped(sentence)}</li>`,
  );
  return items.length === 0 ? "" : `<ol>${items.join("\n")}</ol>`;
};

/** Draws the operations on the same key around the violation, with the counterexample highlighted. */
const surroundings = (page: HistoryPage, culprit: ToldCulprit): string => {
  const involved = new Set(culprit.operations.map(({ invokeEvent }) => invokeEvent));
  const centre = culprit.operations[culprit.misfit ?? culprit.operations.length - 1];
  if (centre === undefined) return "";
  const ofKey = page.operations.filter(({ key }) => culprit.key === undefined || key === culprit.key);
  const at = ofKey.findIndex(({ invokeEvent }) => invokeEvent === centre.invokeEvent);
  const places = [...ofKey.keys()].filter(
    (place) => (place >= at - shownBefore && place <= at + shownAfter) || involved.has(ofKey[place]!.invokeEvent),
  );
  const window = places.map((place) => ofKey[place]!);
  if (window.length <= culprit.operations.length) return "";
  const highlighted = new Set([...window.keys()].filter((place) => involved.has(window[place]!.invokeEvent)));
  const breaks = new Set([...places.keys()].filter((place) => places[place]! > (places[place - 1] ?? -1) + 1));
  const misfit = culprit.misfit === undefined ? -1 : places.indexOf(at);
  const where = culprit.key === undefined ? "" : ` on key ${culprit.key}`;
  const isWhole = window.length === ofKey.length;
  const shown = isWhole ? `All ${window.length} operations` : `${window.length} of ${ofKey.length} operations`;
  const figure = {
    operations: window,
    numbers: new Map(),
    hasPoints: false,
    highlighted,
    breaks,
    ...(misfit < 0 ? {} : { misfit }),
  };
  return `<h2>What happened around it</h2>${paragraph(`${shown}${where}${isWhole ? "" : "; dashed lines mark omitted operations"}.`, "faint")}${misfit < 0 ? "" : '<p><a href="#misfit">Go to the operation that cannot be linearized</a></p>'}${intervalFigure(figure)}`;
};

const violated = (page: HistoryPage, culprit: ToldCulprit): string => {
  const sentence = `${culprit.sentence.charAt(0).toUpperCase()}${culprit.sentence.slice(1)}.`.replace(/\.\.$/, ".");
  const { misfit } = culprit;
  const figure = {
    operations: culprit.operations,
    numbers: numbersOf(culprit),
    hasPoints: false,
    ...(misfit === undefined ? {} : { misfit }),
  };
  const size = culprit.minimal === true ? "None of these can be left out." : "";
  return [
    paragraph(sentence),
    `<h2>Counterexample</h2>`,
    startStates(culprit),
    paragraph(size, "faint"),
    intervalFigure(figure),
    cycle(culprit),
    table(culprit),
    surroundings(page, culprit),
  ].join("\n");
};

/** Draws one key's operations, numbered in witness order. */
const keySection = (
  key: string,
  operations: readonly ToldOperation[],
  orderOf: ReadonlyMap<number, number>,
  page: HistoryPage,
  isOpen: boolean,
): string => {
  const shown = operations.slice(0, shownOfKeyMax);
  const placed = [...shown.keys()].filter((at) => orderOf.has(shown[at]!.invokeEvent));
  placed.sort((a, b) => orderOf.get(shown[a]!.invokeEvent)! - orderOf.get(shown[b]!.invokeEvent)!);
  const numbers = new Map(placed.map((at, order) => [at, order + 1]));
  const figure = { operations: shown, numbers, hasPoints: page.consistency === "linearizable" };
  const more = shown.length < operations.length ? `, the first ${shown.length} shown` : "";
  return `<details${isOpen ? " open" : ""}><summary>${escaped(`${key}: ${operations.length} operations${more}`)}</summary>${intervalFigure(figure)}</details>`;
};

const recorded = ({ operations }: HistoryPage): string => {
  const shown = operations.slice(0, shownOfKeyMax);
  if (shown.length === 0) return "";
  const more = shown.length < operations.length ? `The first ${shown.length} of ${operations.length} operations.` : "";
  const figure = { operations: shown, numbers: new Map<number, number>(), hasPoints: false };
  return `<h2>What was recorded</h2>${more === "" ? "" : paragraph(more, "faint")}${intervalFigure(figure)}`;
};

/** Lists a schedule of snapshots and commits. */
const scheduled = (schedule: readonly ToldMoment[]): string => {
  const shown = schedule.slice(0, shownOfKeyMax);
  const items = shown.map(({ moment, operation }) => {
    const { text, name = text } = operation;
    const action = moment === "snapshot" ? `takes its snapshot${text.slice(name.length)}` : "commits";
    return `<li><b>${escaped(name)}</b> (line ${escaped(placeOf(operation))}, process ${escaped(clientOf(operation))}) ${escaped(action)}</li>`;
  });
  const more =
    shown.length < schedule.length ? paragraph(`${schedule.length - shown.length} more follow.`, "faint") : "";
  return `<h2>An order of snapshots and commits that explains every result</h2>${paragraph("Each transaction reads what was committed before its snapshot, and its writes take effect at its commit.", "faint")}<ol>${items.join("\n")}</ol>${more}`;
};

/** Draws the witness or, if there is none, the recorded operations. */
const holds = (page: HistoryPage): string => {
  const { witness, schedule } = page.verdict;
  if (schedule !== undefined) return scheduled(schedule);
  if (witness === undefined) return recorded(page);
  const orderOf = new Map(witness.map(({ invokeEvent }, at) => [invokeEvent, at]));
  const byKey = new Map<string, ToldOperation[]>();
  for (const operation of page.operations) {
    const key = operation.key === undefined ? "All operations" : `Key ${operation.key}`;
    const list = byKey.get(key);
    if (list === undefined) byKey.set(key, [operation]);
    else list.push(operation);
  }
  const sections: string[] = [];
  let left = shownMax;
  for (const [key, operations] of byKey) {
    if (left <= 0) break;
    sections.push(keySection(key, operations, orderOf, page, sections.length < expandedKeysMax));
    left -= Math.min(operations.length, shownOfKeyMax);
  }
  const rest = byKey.size - sections.length;
  return [
    `<h2>An order that explains every result</h2>`,
    paragraph(
      page.consistency === "linearizable"
        ? "Each dot is the moment at which an operation takes effect; the numbers are their order."
        : "The numbers are their order.",
      "faint",
    ),
    ...sections,
    rest > 0 ? paragraph(`${rest} more keys are not drawn.`, "faint") : "",
  ].join("\n");
};

/** Renders a verdict as a self-contained HTML page, without scripts or external resources. */
export const historyPage = (page: HistoryPage): string => {
  const { title, format, model, consistency, operations, verdict, notes = [], calls = [], remarks = [] } = page;
  const processes = new Set(operations.map(({ process }) => process)).size;
  const facts = `${format}, ${operations.length} operations of ${processes} ${processes === 1 ? "process" : "processes"}, checked as ${model}`;
  const culprit = verdict.culprit ?? verdict.culpritAsRead;
  const body = [
    `<h1>${escaped(title)}</h1>`,
    paragraph(facts, "faint"),
    ...calls.map((one) =>
      paragraph(`${one.function}: ${one.ok} ok, ${one.failed} failed, ${one.unknown} unknown.`, "faint"),
    ),
    ...remarks.map((remark) => paragraph(remark, "faint")),
    ...notes.map((note) => paragraph(`Note: ${note}.`, "faint")),
    `<p class="verdict ${verdict.verdict}">${escaped(consistency)}: ${verdict.verdict}</p>`,
    verdict.reason === undefined ? "" : paragraph(`${verdict.reason}.`),
    verdict.culpritAsRead === undefined ? "" : paragraph("As it was read, the history is violated:"),
    culprit === undefined ? holds(page) : violated(page, culprit),
  ];
  return `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width,initial-scale=1">
<title>${escaped(`${consistency} ${verdict.verdict}: ${title}`)}</title><style>${pageStyle}</style></head>
<body>
${body.filter((part) => part !== "").join("\n")}
</body></html>
`;
};
