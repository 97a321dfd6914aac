import type { KnownBug } from "../../../tools/reports/known-bug.ts";
import { type AnyScenario, UsageError } from "../../../tools/simulator/index.ts";
import { raftExercises, scenarios, topics } from "../index.ts";
import { topicBugs } from "./topic-bugs.ts";

/** The known bugs of a scenario. */
export const bugsOf = (scenario: AnyScenario): readonly KnownBug[] => topicBugs(scenario, topics);

/** Every known bug of the lab. */
export const knownBugs = (): readonly KnownBug[] => [...scenarios, ...raftExercises].flatMap(bugsOf);

/** The known bug of a scenario by its id or name. Throws `UsageError` if there is none. */
export const bugOf = (scenario: AnyScenario, wanted: string): KnownBug => {
  const bugs = bugsOf(scenario);
  const found = bugs.find(({ id }) => id === wanted) ?? bugs.find(({ name }) => name === wanted.split("/").at(-1));
  if (found !== undefined) return found;
  const names = bugs.map(({ name }) => name).join(", ") || "none";
  throw new UsageError(`the scenario ${scenario.id} has no known bug "${wanted}". It has: ${names}`);
};
