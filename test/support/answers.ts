import type { Trace } from "../../src/model/index.ts";
import { type AnyScenario, runStory, type TellingRun } from "../../src/tools/simulator/index.ts";

/** Formats the top-level indications with this name, such as `client 1 "a1"`. */
export const answersIn = ({ events, header }: Trace, indication: string): readonly string[] =>
  events
    .filter(({ kind, name }) => kind === "answer" && name === indication)
    .map(({ node, data }) => `${header.nodes[node!]!.name} ${JSON.stringify(data).slice(1, -1)}`.trim());

/** Like `answersIn`, for a scenario's scripted example run. */
export const answersOfStory = (
  scenario: AnyScenario,
  indication: string,
  story: TellingRun = scenario.tellingRun!,
): readonly string[] => answersIn(runStory(scenario, story).trace, indication);
