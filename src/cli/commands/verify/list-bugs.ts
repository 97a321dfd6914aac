import { bugsOf } from "../../../lab/catalog/bugs.ts";
import { exitHolds } from "../../../runners/exit-code.ts";
import { loadScenario } from "../../../runners/tasks/load-scenario.ts";
import type { ScenarioReference } from "../../../runners/workers/search-task.ts";
import { bugReportOf } from "../../../search/find-bug.ts";
import { bugListText } from "../../../search/text/bug-text.ts";
import type { AnyScenario } from "../../../simulate/index.ts";
import { print, printJson, terminalOf } from "../../terminal/terminal.ts";

/** Lists the known bugs of a scenario: `--bug` without a name. */
export const listBugs = async (
  command: "run" | "explore",
  scenario: ScenarioReference,
  json: boolean | undefined,
): Promise<number> => {
  const { scenario: loaded } = await loadScenario(scenario);
  const bugs = bugsOf(loaded as unknown as AnyScenario);
  if (json === true) printJson({ scenario: loaded.id, bugs: bugs.map(bugReportOf) });
  else print(bugListText(command, loaded.id, bugs, terminalOf()));
  return exitHolds;
};
