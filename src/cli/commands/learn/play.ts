import type { Command } from "commander";
import { raftSituations } from "../../../course/service-scenarios/raft/scripted/index.ts";
import { type Performance, perform } from "../../../course/service-scenarios/raft/scripted/perform.ts";
import type { Situation } from "../../../course/service-scenarios/raft/scripted/situation.ts";
import { nearest, quoteBack } from "../../../model/text/nearest.ts";
import { usage } from "../../../tools/errors/cli-error.ts";
import { exitHolds, exitViolated } from "../../../tools/errors/exit-code.ts";
import { codeVersion } from "../../../tools/package/code-version.ts";
import { type Paint, wrapText } from "../../../tools/reports/text/terminal-text.ts";
import { drawDiagram, writeTrace } from "../../../tools/trace/index.ts";
import type { Finish } from "../../options/common-options.ts";
import { checkOutputFile, writeOutputFile } from "../../options/output-file.ts";
import { drawingOf, print, printJson, terminalOf } from "../../terminal/terminal.ts";

/** Options of `quorate play`. */
export interface PlayFlags {
  readonly diagram?: boolean;
  readonly trace?: string;
  readonly json?: boolean;
}

const family = "raft/";

const entryText = ({ name, title, like }: Situation, paint: Paint, width: number): string =>
  `  ${paint(family + name, "cyan")}\n${wrapText(title, width, "    ")}\n${paint(wrapText(like, width, "    "), "dim")}`;

const listText = (paint: Paint, width: number): string => {
  const foot = `${raftSituations.length} scripted scenarios, each checked for Raft's safety properties.\nRun one: npx quorate play ${family}${raftSituations[0]!.name}`;
  return `${raftSituations.map((one) => entryText(one, paint, width)).join("\n")}\n\n${paint(foot, "dim")}`;
};

const find = (text: string): Situation => {
  const found = raftSituations.find(({ name }) => text === name || text === family + name);
  if (found !== undefined) return found;
  const near = nearest(
    text,
    raftSituations.map(({ name }) => family + name),
  );
  const hint = near === undefined ? "" : ` Did you mean ${near}?`;
  throw usage(
    `there is no scripted scenario ${quoteBack(text)}.${hint} \`quorate play\` lists all ${raftSituations.length}.`,
  );
};

const brokenIn = ({ wrong, violations }: Performance): readonly string[] => [
  ...wrong,
  ...violations.map(({ property, clause }) => `${property}: ${clause}`),
];

const successText = ({ breaks }: Situation): string =>
  breaks === undefined
    ? "All expectations of the script and Raft's safety properties hold."
    : `All expectations of the script hold. ${breaks.join(" and ")} break, as expected with this known bug.`;

const play = (text: string | undefined, { diagram, trace: file, json }: PlayFlags): number => {
  const { paint, width } = terminalOf();
  if (text === undefined) {
    if (json === true)
      printJson({ situations: raftSituations.map(({ name, title, like }) => ({ name, title, like })) });
    else print(listText(paint, width));
    return exitHolds;
  }
  checkOutputFile(file);
  const situation = find(text);
  const { name, title, like } = situation;
  const performance = perform(situation, codeVersion());
  const { text: transcript, trace, passed } = performance;
  if (json === true) printJson({ name, title, like, text: transcript, passed, broken: brokenIn(performance) });
  else {
    const head = `${paint(family + name, "bold")}\n${wrapText(title, width)}\n${paint(wrapText(like, width), "dim")}`;
    const body = diagram === true ? drawDiagram(trace, drawingOf()) : transcript;
    const end = passed ? successText(situation) : brokenIn(performance).join("\n");
    print(`${head}\n\n${body.trimEnd()}\n\n${paint(wrapText(end, width), passed ? "green" : "red")}`);
  }
  if (file !== undefined) writeOutputFile(file, writeTrace(trace));
  return passed ? exitHolds : exitViolated;
};

export const declarePlay = (command: Command, finish: Finish): void => {
  command
    .description("Runs a scripted Raft scenario and prints the effect of each step.")
    .argument("[NAME]", "name of a scripted scenario; without it, all are listed")
    .option("--diagram", "draw a space-time diagram instead")
    .option("--trace <FILE>", "write the run to a trace file")
    .option("--json", "print JSON")
    .action((name, flags) => finish(play(name, flags)));
};
