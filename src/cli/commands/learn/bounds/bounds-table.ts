import type { BoundedSystem, BoundsCell } from "../../../../course/lab/catalog/bounds.ts";
import { counted } from "../../../../model/text/numbers.ts";
import type { Outcome } from "../../../../tools/checkers/index.ts";
import type { CellReport } from "../../../../tools/reports/reports.ts";
import { type Terminal, wrapText } from "../../../../tools/reports/text/terminal-text.ts";
import { markOf } from "../../../../tools/reports/text/verdict-text.ts";
import { commandText } from "../lab/scenario-text.ts";

/** A cell with what its search found. */
export interface FoundCell {
  readonly cell: BoundsCell;
  readonly verdict: Outcome;
  readonly report: CellReport | undefined;
}

const hexagon = "bounds --hexagon";

const nameOf = ({ faults, signatures, model }: BoundedSystem): string => {
  const timing = model.timing === "synchronous" ? "synchronous" : "partially synchronous";
  if (faults === "crash") return `crashes, ${timing}`;
  return `lies, ${timing}${signatures ? ", signed" : ""}`;
};

const isExhaustive = ({ report }: FoundCell): boolean => report?.strength.by === "exhaustive";

/**
 * Groups the cells into rows, each ordered by n. An entry is undefined if n is so small that no two correct processes
 * could disagree.
 */
const rowsOf = (
  cells: readonly FoundCell[],
  ns: readonly number[],
): readonly {
  readonly f: number;
  readonly system: BoundedSystem;
  readonly row: readonly (FoundCell | undefined)[];
}[] => {
  const rows = new Map<string, { f: number; system: BoundedSystem; row: (FoundCell | undefined)[] }>();
  for (const found of cells) {
    const { system, n, f } = found.cell;
    const key = `${system.scenario} ${f}`;
    const known = rows.getOrInsertComputed(key, () => ({ f, system, row: ns.map(() => undefined) }));
    known.row[ns.indexOf(n)] = found;
  }
  return [...rows.values()];
};

const nameWidth = 38;
const cellWidth = 4;

const textRow = (name: string, needs: string, marks: readonly (readonly [string, string])[]): string =>
  `  ${name.padEnd(nameWidth)}${needs.padStart(6)}   ${marks
    .map(([plain, painted]) => " ".repeat(cellWidth - plain.length) + painted)
    .join("")}`;

/** The table as text: a mark for each number of processes. */
export const boundsText = (cells: readonly FoundCell[], ns: readonly number[], terminal: Terminal): string => {
  const { paint, width, ascii } = terminal;
  const star = "*";
  const markIn = (found: FoundCell | undefined): readonly [string, string] => {
    if (found === undefined) return [ascii ? "." : "·", paint(ascii ? "." : "·", "dim")];
    const more = isExhaustive(found) ? star : "";
    return [`x${more}`, `${markOf(found.verdict, terminal)}${more}`];
  };
  const rows = rowsOf(cells, ns);
  const blocks = [...new Set(rows.map(({ f }) => f))].map((f) => {
    const head = textRow(
      "",
      "needs",
      ns.map((n) => [`n=${n}`, `n=${n}`] as const),
    );
    const lines = rows.filter((one) => one.f === f);
    const body = lines.map(({ system, row }) => textRow(nameOf(system), system.needs, row.map(markIn)));
    return `${paint(`f = ${f}`, "bold")}${head.slice(5)}\n${body.join("\n")}`;
  });
  const broken = rows.flatMap(({ f, row }) => row.findLast((found) => f === 1 && found?.verdict === "violated") ?? []);
  const mark = (verdict: Outcome): string => markOf(verdict, { ...terminal, paint: (text) => text });
  const runs = Math.max(
    0,
    ...cells.map((found) =>
      found.verdict === "holds" && !isExhaustive(found) ? (found.report?.strength.runs ?? 0) : 0,
    ),
  );
  const legend = [
    `${mark("holds")} no counterexample in up to ${counted(runs, "random run")}`,
    `${mark("holds")}${star} none whatever the liar says: every lie was tried`,
    `${mark("violated")} a counterexample was found`,
    `${mark("unknown")} undecided`,
    `${ascii ? "." : "·"} too few correct processes to disagree`,
  ];
  return [
    paint("How many processes it takes to agree although f of them are faulty", "bold"),
    ...blocks,
    legend.map((line) => wrapText(line, width, "  ")).join("\n"),
    `${paint("Counterexamples with one process too few", "bold")}\n${broken
      .map(({ cell }) => paint(commandText(cell.command, width, "  "), "cyan"))
      .join("\n")}`,
    `${paint("Why no other protocol does better with three processes", "bold")}\n${paint(commandText(hexagon, width, "  "), "cyan")}`,
    wrapText("The command of every cell: npx quorate bounds --json", width),
    "",
  ].join("\n\n");
};

const markdownCell = (found: FoundCell | undefined): string => {
  if (found === undefined) return "–";
  const { verdict, report } = found;
  const { runs = 0, events = 0 } = report?.strength ?? {};
  if (verdict === "violated") return `**${report?.property}**, ${counted(events, "event")}`;
  if (verdict === "unknown") return "unknown";
  return isExhaustive(found) ? "holds, every lie" : `holds, ${counted(runs, "run")}`;
};

/** The table as Markdown, and the commands that show the counterexamples. */
export const boundsMarkdown = (cells: readonly FoundCell[], ns: readonly number[]): string => {
  const rows = rowsOf(cells, ns);
  const tables = [...new Set(rows.map(({ f }) => f))].map((f) => {
    const lines = rows
      .filter((one) => one.f === f)
      .map(({ system, row }) => `| ${nameOf(system)} | ${system.needs} | ${row.map(markdownCell).join(" | ")} |`);
    return [
      `### ${f === 1 ? "One faulty process" : "Two faulty processes"}`,
      "",
      `| faults and timing | needs | ${ns.map((n) => `n = ${n}`).join(" | ")} |`,
      `| --- | --- |${" --- |".repeat(ns.length)}`,
      ...lines,
    ].join("\n");
  });
  const broken = cells.filter(({ verdict }) => verdict === "violated");
  const commands = broken.map(
    ({ cell: { system, n, f, command } }) => `| ${nameOf(system)} | ${n} | ${f} | \`npx quorate ${command}\` |`,
  );
  return `${tables.join("\n\n")}\n\n### Counterexamples\n\n| faults and timing | n | f | command |\n| --- | --- | --- | --- |\n${commands.join("\n")}\n`;
};
