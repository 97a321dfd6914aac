import type { Scenario } from "../../../tools/simulator/index.ts";
import { scenarios } from "../index.ts";
import { course } from "./index.ts";

/** A chapter of the course with its scenarios. */
export interface ScenarioChapter {
  readonly title: string;
  readonly scenarios: readonly Scenario[];
}

/** The lab in the order of the course. Each scenario is listed once, where it is taught first. */
export const scenariosByChapter = (): readonly ScenarioChapter[] => {
  const left = new Map((scenarios as unknown as readonly Scenario[]).map((scenario) => [scenario.id, scenario]));
  const take = (id: string): Scenario | readonly Scenario[] => {
    const scenario = left.get(id);
    left.delete(id);
    return scenario ?? [];
  };
  const chapters = course.map(({ title, concepts }) => ({
    title,
    scenarios: concepts.flatMap((concept) => concept.scenarios ?? []).flatMap(take),
  }));
  return [...chapters, { title: "Variants", scenarios: [...left.values()] }].filter((one) => one.scenarios.length > 0);
};
