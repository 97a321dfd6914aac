import { type AnyScenario, runStory, type TellingRun } from "../../src/tools/simulator/index.ts";

/** Formats the top-level indications of a scenario's scripted example run, such as `p0 enter []`. */
export const storyIndications = (
  scenario: AnyScenario,
  story: TellingRun = scenario.tellingRun!,
): readonly string[] => {
  const { header, events } = runStory(scenario, story).trace;
  return events.flatMap(({ kind, node, name, data }) =>
    kind === "answer" ? [`${header.nodes[node!]!.name} ${name} ${JSON.stringify(data)}`] : [],
  );
};
