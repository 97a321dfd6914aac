import { type SearchedStep, weakestOf } from "../../../../course/lab/catalog/minimum-models.ts";
import { counted } from "../../../../model/text/numbers.ts";
import type { CellReport } from "../../../../tools/reports/reports.ts";
import { type Terminal, wrapText } from "../../../../tools/reports/text/terminal-text.ts";
import { markOf } from "../../../../tools/reports/text/verdict-text.ts";
import { commandText } from "../lab/scenario-text.ts";

/** A step of the search for a minimum model, with its evidence. */
export interface FoundStep extends SearchedStep {
  readonly report: CellReport | undefined;
  /** Searches this step alone, without `npx quorate`. */
  readonly command: string;
}

/** The steps of each problem. */
type Rows = readonly (readonly FoundStep[])[];

const head = ["problem", "must be up", "timing", "holds in"];
const needed = ["all", "a majority", "any one"];

const limits =
  "Each row tests one deterministic protocol for the problem, with three processes and reliable links. The search starts from partial synchrony. Random runs are not a proof, and a counterexample refutes only the tested protocol. Two-phase commit works without a bound on delays, because it may abort after a timeout. It needs all processes, because it waits for crashed ones to recover. Non-blocking commit sends its votes by total-order broadcast, so the adversary attacks that broadcast.";

const cellsOf = (steps: readonly FoundStep[]): readonly string[] => {
  const { name } = steps[0]!.problem;
  const weakest = weakestOf(steps);
  if (weakest === undefined) return [name, "unknown", "unknown", "-"];
  const timing = weakest.model.timing === "asynchronous" ? "asynchronous" : "partially synchronous";
  return [name, needed[weakest.f]!, timing, counted(weakest.report?.strength.runs ?? 0, "run")];
};

const brokenOf = (steps: readonly FoundStep[]): readonly FoundStep[] =>
  steps.filter(({ verdict }) => verdict === "violated");

const violationText = ({ kind, f, report }: FoundStep): string => {
  const change = { crashes: `${f} of 3 down`, asynchrony: "no bound on delays", forgery: "forged messages" }[kind];
  const how = report?.strength.schedule === "adversary" ? " by an adversary's schedule" : "";
  return `${change}: ${report?.property} is violated${how}`;
};

/** The table as text, and the commands of its counterexamples. */
export const modelsText = (rows: Rows, terminal: Terminal): string => {
  const { paint, width } = terminal;
  const cells = [head, ...rows.map(cellsOf)];
  const widths = head.map((_, at) => Math.max(...cells.map((row) => row[at]!.length)));
  const table = cells.map((row) => `  ${row.map((cell, at) => cell.padEnd(widths[at]!)).join("  ")}`.trimEnd());
  const below = rows
    .map(brokenOf)
    .flatMap((broken) =>
      broken.flatMap((step, at) => [
        ...(at === 0 ? [`  ${step.problem.name}`] : []),
        `    ${markOf("violated", terminal)} ${violationText(step)}`,
        paint(commandText(step.command, width, "      "), "cyan"),
      ]),
    );
  return `${[
    paint("The weakest system model for each problem", "bold"),
    table.join("\n"),
    ...(below.length === 0 ? [] : [paint("One step weaker", "bold"), below.join("\n")]),
    wrapText(limits, width),
  ].join("\n\n")}\n`;
};

/** The table as Markdown. */
export const modelsMarkdown = (rows: Rows): string => {
  const names = [...head, "one step weaker"];
  const body = rows.map((steps) => [
    ...cellsOf(steps),
    brokenOf(steps)
      .map((step) => `${violationText(step)}<br>\`npx quorate ${step.command}\``)
      .join("<br>"),
  ]);
  const lines = [names, names.map(() => "---"), ...body].map((cells) => `| ${cells.join(" | ")} |`);
  return `${lines.join("\n")}\n\n${limits}\n`;
};

const stepJson = ({ scenario, f, model, verdict, report, command }: FoundStep): object => ({
  ...report,
  isUnchecked: undefined,
  scenario,
  f,
  model,
  verdict,
  command: `npx quorate ${command}`,
});

/** The table as JSON, with every step of the search. */
export const modelsJson = (rows: Rows): object => ({
  problems: rows.map((steps) => {
    const weakest = weakestOf(steps);
    return {
      name: steps[0]!.problem.name,
      weakest: weakest === undefined ? null : { f: weakest.f, model: weakest.model },
      steps: steps.map(stepJson),
    };
  }),
});
