import { bugsOf } from "../../lab/catalog/bugs.ts";
import type { AnyScenario } from "../../simulate/index.ts";
import { bugListText } from "../bug-text.ts";
import { exitHolds } from "../exit-code.ts";
import { bugReportOf } from "../search/bugs.ts";
import { loadScenario } from "../search/load-scenario.ts";
import type { ScenarioReference } from "../search/search-task.ts";
import { print, printJson, terminalOf } from "../terminal.ts";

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
