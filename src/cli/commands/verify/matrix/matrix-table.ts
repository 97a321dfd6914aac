import { type Claim, claimedModels, describeStep, isClaimed } from "../../../../course/lab/catalog/claimed-models.ts";
import { type Expectation, findingOf, theoryText } from "../../../../course/lab/catalog/theory.ts";
import { describeModel, type SystemModel } from "../../../../model/index.ts";
import { counted } from "../../../../model/text/numbers.ts";
import { thrownId } from "../../../../tools/checkers/properties/thrown-id.ts";
import type { CellReport } from "../../../../tools/reports/reports.ts";
import { propertyTitle } from "../../../../tools/reports/text/property-title.ts";
import { modelText } from "../../../../tools/reports/text/report-head.ts";
import { type Terminal, wrapText } from "../../../../tools/reports/text/terminal-text.ts";
import { markOf } from "../../../../tools/reports/text/verdict-text.ts";

/** What a search found, and what theory expects. */
export type MatrixCell = CellReport & Expectation;

/** The evidence for a verdict: `1,000 seeds`, `PL2, 6 events`, `not searched`. */
export const evidence = ({ verdict, strength, property, isUnchecked, error }: CellReport): string => {
  if (error !== undefined) return "search failed";
  if (verdict === "violated")
    return strength.events === undefined ? `${property}` : `${property}, ${counted(strength.events, "event")}`;
  if (verdict === "holds") return counted(strength.runs ?? 0, "seed");
  if ((strength.runs ?? 0) === 0) return "not searched";
  const why = isUnchecked === true ? "never checked" : "undecided";
  return `${property ?? ""} ${why} in ${counted(strength.runs ?? 0, "run")}`.trim();
};

/**
 * The error of a faulty handler, with its line; undefined if the cell has none. It is a bug in the code, not a violated
 * property.
 */
const faultOf = ({ verdict, property, clause }: CellReport): string | undefined =>
  verdict === "violated" && property === thrownId ? clause : undefined;

/**
 * Remarks on a verdict. For a violated cell they give the settings of the counterexample, and otherwise the reason why
 * none was found.
 */
const remarksOn = (cell: MatrixCell, code: (text: string) => string): readonly string[] => {
  const { verdict, settings, adversaryIn } = cell;
  if (verdict === "violated") {
    const options = Object.entries(settings ?? {}).map(([name, value]) => `${name}=${value}`);
    return options.length === 0 ? [] : [`With ${code(options.join(" "))}.`];
  }
  const schedule =
    adversaryIn === undefined ? "" : `An adversary's schedule: ${code(`npx quorate run ${adversaryIn}`)}`;
  return [theoryText(cell), schedule].filter((text) => text !== "");
};

const neverFaultyText = (cells: readonly MatrixCell[]): readonly string[] => {
  const lists = cells.flatMap(({ neverFaulty }) => (neverFaulty === undefined ? [] : [neverFaulty]));
  const names = lists[0]?.filter((name) => lists.every((list) => list.includes(name))) ?? [];
  return names.length === 0 ? [] : [`Never faulty: ${names.join(", ")}`];
};

/** A scenario and its cells. */
export interface MatrixBlock {
  readonly subject: Claim & { readonly id: string };
  readonly cells: readonly MatrixCell[];
}

const claimText = (claim: Claim): string => claimedModels(claim).map(describeModel).join(", also ");

/** How a model differs from the first claimed model. Other claimed models are marked. */
const stepOf = (subject: Claim, model: SystemModel): string => {
  const step = describeStep(model, subject.model);
  return isClaimed(subject, model) && step !== "claimed" ? `${step} (claimed)` : step;
};

/** The options that lead from the first claimed model to another one: `--nodes crash-recovery`. */
const optionsOf = (subject: Claim, model: SystemModel): string => {
  const changed = (["network", "nodes", "timing"] as const).filter((dial) => model[dial] !== subject.model[dial]);
  if (changed.length === 0) return "claimed model";
  const options = changed.map((dial) => `--${dial} ${model[dial]}`).join(" ");
  return isClaimed(subject, model) ? `${options} (claimed)` : options;
};

/** The evidence with the name of the violated property. */
const evidenceInWords = (cell: CellReport): string => {
  const { property = "", propertyName: name, verdict } = cell;
  const title = propertyTitle({ property, name, text: "" });
  return verdict === "violated" ? evidence(cell).replace(property, () => title) : evidence(cell);
};

const blockText = ({ subject, cells }: MatrixBlock, terminal: Terminal): string => {
  const { paint, width } = terminal;
  const steps = cells.map(({ model }) => optionsOf(subject, model));
  const stepWidth = Math.max(...steps.map((step) => step.length), 24);
  const findings = cells.map((cell) => findingOf(cell.verdict, cell));
  const findingWidth = Math.max(...findings.map((finding) => finding.length), 8);
  const rows = cells.flatMap((cell, at) => {
    const finding = findings[at]!;
    const mark = finding === "not refuted" ? "-" : markOf(finding, terminal);
    const row = `  ${mark} ${steps[at]!.padEnd(stepWidth)}  ${finding.padEnd(findingWidth)}  ${paint(evidenceInWords(cell), "dim")}`;
    const fault = faultOf(cell);
    const isFirst = fault !== undefined && cells.findIndex((other) => faultOf(other) === fault) === at;
    const remarks = [...(isFirst ? [fault] : []), ...remarksOn(cell, (text) => text)];
    return [row, ...remarks.map((text) => wrapText(text, width, "      "))];
  });
  const head = [`Claimed model: ${modelText(subject.model)}`, ...neverFaultyText(cells)];
  return [paint(subject.id, "bold"), ...head.map((text) => paint(wrapText(text, width), "dim")), ...rows].join("\n");
};

/** The table as text: each scenario with its claimed model, and the verdict in each model. */
export const matrixText = (blocks: readonly MatrixBlock[], terminal: Terminal): string => {
  const cells = blocks.flatMap((block) =>
    block.cells.map((cell) => ({
      claimed: isClaimed(block.subject, cell.model),
      verdict: findingOf(cell.verdict, cell),
    })),
  );
  const claims = cells.filter(({ claimed }) => claimed);
  const held = claims.filter(({ verdict }) => verdict === "holds").length;
  const broken = cells.filter(({ claimed, verdict }) => !claimed && verdict === "violated").length;
  const sum = `Holds in ${held} of ${counted(claims.length, "claimed model")}, violated in ${broken} of ${counted(cells.length - claims.length, "weaker model")}.`;
  return `${blocks.map((block) => blockText(block, terminal)).join("\n\n")}\n\n${terminal.paint(wrapText(sum, terminal.width), "dim")}\n`;
};

const escapeCell = (text: string): string => text.replaceAll("|", "\\|");

const markdownCell = (cell: MatrixCell): string => {
  const finding = findingOf(cell.verdict, cell);
  const found = `${finding === "violated" ? "**violated**" : finding} (${evidence(cell)})`;
  const remark = remarksOn(cell, (text) => `\`${text}\``).join(" ");
  return escapeCell(remark === "" ? found : `${found}. ${remark}`);
};

/** The table as Markdown: one row per scenario. */
export const matrixMarkdown = (blocks: readonly MatrixBlock[]): string => {
  const row = ({ subject, cells }: MatrixBlock): string => {
    const step = (cell: MatrixCell): string => `${stepOf(subject, cell.model)}: ${markdownCell(cell)}`;
    const [first, ...rest] = cells;
    const inside = rest.filter(({ model }) => isClaimed(subject, model)).map(step);
    const outside = rest.filter(({ model }) => !isClaimed(subject, model)).map(step);
    const claimed = [first === undefined ? "unknown" : markdownCell(first), ...inside].join("<br>");
    return `| \`${subject.id}\` | ${[claimText(subject), ...neverFaultyText(cells)].join("<br>")} | ${claimed} | ${outside.join("<br>")} |`;
  };
  return [
    "| scenario | claimed model | in the claimed model | in weaker models |",
    "| --- | --- | --- | --- |",
    ...blocks.map(row),
    "",
  ].join("\n");
};
