import { nearest, quoteBack } from "../../../model/text/nearest.ts";
import type { AnyScenario, Scenario } from "../../../tools/simulator/index.ts";
import { UsageError } from "../../../tools/simulator/index.ts";
import { bugsOf, type KnownBug, knownBugs } from "./bugs.ts";

/** The parts of a known bug that a command reports. */
export type BugReport = Pick<KnownBug, "id" | "name" | "change" | "changes" | "equivalent">;

/** Reduces a known bug to what a command reports. */
export const bugReportOf = ({ id, name, change, changes, equivalent }: KnownBug): BugReport => ({
  id,
  name,
  change,
  changes,
  ...(equivalent === undefined ? {} : { equivalent }),
});

/** A bug can be named by its name, its id, or its id without the family: `commits-earlier-terms`, `raft/R1`, `R1`. */
const isCalled =
  (text: string) =>
  ({ id, name }: KnownBug): boolean =>
    [name, id, id.slice(id.indexOf("/") + 1)].some((one) => one.toLowerCase() === text.toLowerCase());

/** The known bug of a scenario by its name or id. Throws a usage error that lists the bugs of the scenario. */
export const bugNamed = (scenario: Scenario, text: string): KnownBug => {
  const bugs = bugsOf(scenario as unknown as AnyScenario);
  const found = bugs.find(isCalled(text));
  if (found !== undefined) return found;
  const elsewhere = knownBugs().find(isCalled(text));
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
