import { nearest, quoteBack } from "../../../model/text/nearest.ts";
import type { KnownBug } from "../../../tools/reports/known-bug.ts";
import { type AnyScenario, UsageError } from "../../../tools/simulator/index.ts";
import { loadTopic } from "../load-topic.ts";

/** The known bugs of a scenario, which may be a user's. Loads at most the topic that its id names. */
export const loadBugs = async (scenario: AnyScenario): Promise<readonly KnownBug[]> => {
  // The changed lines of all bugs are a large file, which most searches don't need.
  const [{ topicBugs }, topic] = await Promise.all([import("./topic-bugs.ts"), loadTopic(scenario.id)]);
  return topicBugs(scenario, topic === undefined ? [] : [topic]);
};

/** A bug can be named by its name, its id, or its id without the family: `commits-earlier-terms`, `raft/R1`, `R1`. */
const isCalled =
  (text: string) =>
  ({ id, name }: KnownBug): boolean =>
    [name, id, id.slice(id.indexOf("/") + 1)].some((one) => one.toLowerCase() === text.toLowerCase());

/** The known bug of a scenario by its name or id. Throws a usage error that lists the bugs of the scenario. */
export const loadBug = async (scenario: AnyScenario, text: string): Promise<KnownBug> => {
  const bugs = await loadBugs(scenario);
  const found = bugs.find(isCalled(text));
  if (found !== undefined) return found;
  const elsewhere = (await import("./bugs.ts")).knownBugs().find(isCalled(text));
  if (elsewhere !== undefined)
    throw new UsageError(
      `${quoteBack(text)} is a bug of another scenario: run \`quorate run ${elsewhere.scenario} --bug ${elsewhere.name}\`.`,
    );
  if (bugs.length === 0) throw new UsageError(`the scenario ${scenario.id} has no known bug.`);
  const names = bugs.map(({ name }) => name);
  const near = nearest(text, names);
  const hint = near === undefined ? "" : ` Did you mean "${near}"?`;
  throw new UsageError(`${scenario.id} has no known bug ${quoteBack(text)}.${hint} It has: ${names.join(", ")}.`);
};
