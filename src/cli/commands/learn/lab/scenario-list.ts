import { type Concept, course } from "../../../../lab/course/index.ts";
import { type Paint, wrapText } from "../../../../search/text/terminal-text.ts";
import type { AnyScenario, Scenario } from "../../../../simulate/index.ts";
import { commandText } from "./scenario-text.ts";

const plain = (scenarios: readonly AnyScenario[]): readonly Scenario[] => scenarios as unknown as readonly Scenario[];

const entriesText = (scenarios: readonly Scenario[], paint: Paint, width: number): string =>
  scenarios.map(({ id, title }) => `${wrapText(title, width, "  ")}\n    ${paint(id, "cyan")}`).join("\n");

const foot = `Describe one: npx quorate lab ID, or a few words such as "two generals"
Run one: npx quorate run ID
Exercises on Raft: npx quorate lab raft/course, npx quorate play`;

/** All scenarios, by the chapters of the course. */
export const courseText = (all: readonly AnyScenario[], paint: Paint, width: number): string => {
  const left = new Map(plain(all).map((scenario) => [scenario.id, scenario]));
  const take = (ids: readonly string[]): readonly Scenario[] =>
    ids.flatMap((id) => {
      const scenario = left.get(id);
      left.delete(id);
      return scenario ?? [];
    });
  const chapters = course.map(({ title, concepts }) => ({
    title,
    scenarios: take(concepts.flatMap((concept) => concept.scenarios ?? [])),
  }));
  const groups = [...chapters, { title: "Variants", scenarios: [...left.values()] }];
  const texts = groups
    .filter(({ scenarios }) => scenarios.length > 0)
    .map(({ title, scenarios }) => `${paint(title, "bold")}\n${entriesText(scenarios, paint, width)}`);
  return `${texts.join("\n\n")}\n\n${paint(foot, "dim")}\n`;
};

const conceptText = ({ name, text, command }: Concept, paint: Paint, width: number): string => {
  const shown = command === undefined ? "    (not in the lab yet)" : paint(commandText(command, width, "    "), "cyan");
  return `${wrapText(`${name}: ${text}`, width, "  ")}\n${shown}`;
};

/** What a few words may mean. */
export const foundText = (
  scenarios: readonly AnyScenario[],
  concepts: readonly Concept[],
  paint: Paint,
  width: number,
): string => {
  const texts = [
    ...(scenarios.length === 0 ? [] : [entriesText(plain(scenarios), paint, width)]),
    ...concepts.map((concept) => conceptText(concept, paint, width)),
  ];
  const more = scenarios.length === 0 ? "" : `\n${paint("Describe one: npx quorate lab ID", "dim")}\n`;
  return `${texts.join("\n")}\n${more}`;
};
