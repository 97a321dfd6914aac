import { type AnyScenario, runStory, type TellingRun } from "../../src/simulate/index.ts";

/** What the processes indicate in a telling run, each as `p0 enter []`. */
export const toldAnswers = (scenario: AnyScenario, story: TellingRun = scenario.tellingRun!): readonly string[] => {
  const { header, events } = runStory(scenario, story).trace;
  return events.flatMap(({ kind, node, name, data }) =>
    kind === "answer" ? [`${header.nodes[node!]!.name} ${name} ${JSON.stringify(data)}`] : [],
  );
};
