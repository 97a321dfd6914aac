import { bugsOf } from "../../../../course/lab/catalog/bugs.ts";
import { claimedModels } from "../../../../course/lab/catalog/claimed-models.ts";
import { findScenario } from "../../../../course/lab/index.ts";
import { lessons } from "../../../../course/lab/syllabus/lessons.ts";
import { grouped } from "../../../../model/text/numbers.ts";
import type { Lesson } from "../../../../tools/lesson-engine/index.ts";
import { propertyTitle } from "../../../../tools/reports/text/property-title.ts";
import { modelText } from "../../../../tools/reports/text/report-head.ts";
import { type Paint, wrapText } from "../../../../tools/reports/text/terminal-text.ts";
import { dialDefinitions, type ParameterDefinition } from "../../../../tools/simulator/index.ts";
import type { DescribedParameters, ScenarioDescription } from "../../../../tools/workers/tasks/scenario-description.ts";
import { rangeOf } from "./parameter-range.ts";

const rangeText = (definition: ParameterDefinition): string =>
  definition.type === "choice" || definition.type === "boolean"
    ? rangeOf(definition).join(" | ")
    : rangeOf(definition)
        .map((bound) => grouped(Number(bound)))
        .join("…");

const headWidthMin = 14;

/** Formats a list in two columns: names, and their descriptions. */
const listed = (entries: readonly (readonly [string, string])[], width: number): string => {
  const headWidth = Math.max(headWidthMin, ...entries.map(([head]) => head.length + 2));
  const indent = " ".repeat(headWidth + 2);
  return entries
    .map(([head, text]) => wrapText(text, width, indent).replace(/^ +/, `  ${head.padEnd(headWidth)}`))
    .join("\n");
};

const parameterEntries = (parameters: DescribedParameters): readonly (readonly [string, string])[] =>
  Object.entries(parameters).map(([name, definition]) => [
    name,
    `${definition.text}: ${definition.default} (${definition.type}, ${rangeText(definition)})`,
  ]);

/** Formats a command for copying. A long command is broken between two options, with the shell's line continuation. */
export const commandText = (command: string, width: number, indent: string): string => {
  const parts = `npx quorate ${command}`.split(/ (?=--)/);
  const lines: string[] = [];
  for (const part of parts) {
    const last = lines.at(-1);
    if (last !== undefined && indent.length + last.length + 1 + part.length + 2 <= width)
      lines[lines.length - 1] = `${last} ${part}`;
    else lines.push(last === undefined ? part : `  ${part}`);
  }
  return lines.map((line) => indent + line).join(" \\\n");
};

/** Lessons, each with the command that opens it. */
export const lessonsText = (some: readonly Lesson[], paint: Paint, width: number): string =>
  some
    .map(({ id, number, title }) => {
      const command = paint(commandText(`studio lesson/${id}`, width, "    "), "cyan");
      return `${wrapText(`${number}. ${title}`, width, "  ")}\n${command}`;
    })
    .join("\n");

const claimText = (description: ScenarioDescription, width: number): string =>
  claimedModels(description)
    .map((model) => wrapText(modelText(model), width, "  "))
    .join("\n");

const breaksText = (
  { counterexamples, properties }: ScenarioDescription,
  paint: Paint,
  width: number,
): string | undefined => {
  const titleOf = (id: string): string => {
    const { name, text = "" } = properties.find((property) => property.id === id) ?? {};
    return propertyTitle({ property: id, name, text });
  };
  const entries = counterexamples.map(({ change, violates, command }) => {
    const broken = `breaks ${titleOf(violates)}`;
    return `${wrapText(change, width, "  ")}\n${wrapText(broken, width, "    ")}\n${paint(commandText(command, width, "    "), "cyan")}`;
  });
  return entries.length === 0 ? undefined : entries.join("\n");
};

const storiesText = ({ stories }: ScenarioDescription, paint: Paint, width: number): string =>
  stories
    .map(
      ({ title, command }) => `${wrapText(title, width, "  ")}\n${paint(commandText(command, width, "    "), "cyan")}`,
    )
    .join("\n");

/** The number of known bugs that are not already listed under "Breaks when". */
const moreBugs = ({ id, counterexamples }: ScenarioDescription): number => {
  const scenario = findScenario(id);
  if (scenario === undefined) return 0;
  const shown = counterexamples.map(({ command }) => command);
  return bugsOf(scenario).filter(({ name }) => !shown.some((command) => command.endsWith(`--bug ${name}`))).length;
};

const moreBugsText = (description: ScenarioDescription): string | undefined =>
  moreBugs(description) === 0 ? undefined : `  npx quorate run ${description.id} --bug`;

/** Lists only the dials whose defaults this scenario changes, since every scenario has the same dials. */
const dialsText = (dials: DescribedParameters, width: number): string => {
  const own = Object.entries(dials).filter(([name, { default: value }]) => {
    const usual = dialDefinitions[name as keyof typeof dialDefinitions];
    return usual.default !== value;
  });
  const all = "  All of them: npx quorate run --help";
  return own.length === 0 ? all : `${listed(parameterEntries(Object.fromEntries(own)), width)}\n${all}`;
};

/** One scenario in full: what there is to see, its properties, what breaks it, its parameters. */
export const scenarioText = (scenario: ScenarioDescription, paint: Paint, width: number): string => {
  const { id, title, about, properties, notClaimed, parameters, dials } = scenario;
  const section = (name: string, text: string | undefined): string =>
    text === undefined || text === "" ? "" : `\n${paint(name, "bold")}\n${text}\n`;
  const named = (list: readonly { readonly id: string; readonly name?: string; readonly text: string }[]): string =>
    list
      .map(
        ({ id: property, name, text }) =>
          `  ${propertyTitle({ property, name, text })}\n${wrapText(text, width, "    ")}`,
      )
      .join("\n");
  return [
    `${paint(wrapText(title, width), "bold")}\n${paint(id, "cyan")}\n`,
    about === undefined ? "" : `\n${wrapText(about, width)}\n`,
    section(
      "Lessons",
      lessonsText(
        lessons.filter((one) => one.scenario.id === id),
        paint,
        width,
      ),
    ),
    section("Run it", paint(commandText(scenario.command, width, "  "), "cyan")),
    section("Explained step by step", storiesText(scenario, paint, width)),
    section("Holds in the system model", claimText(scenario, width)),
    section("Properties", named(properties)),
    section("Not claimed", named(notClaimed)),
    section("Breaks when", breaksText(scenario, paint, width)),
    section("More known bugs", moreBugsText(scenario)),
    section("Parameters (--set NAME=VALUE)", listed(parameterEntries(parameters), width)),
    section("Parameters of network, disks and clocks", dialsText(dials, width)),
  ].join("");
};
