// The program of each search worker, for commands and for `assertHolds`.
import { loadBug } from "../../course/lab/catalog/load-bug.ts";
import { serveSearches } from "../../tools/workers/serve-searches.ts";
import { loadScenario } from "./load-scenario.ts";

serveSearches({ loadScenario, loadBug });
