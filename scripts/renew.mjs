// `npm run renew -- [STEP…]`: writes the files that are derived from the sources and committed. Read their diff afterwards.
import { build, ensureReady } from "./build/make.mjs";
import { refuse } from "./build/setup.mjs";
import { unmeasuredFiles } from "./test/costs.mjs";
import { node } from "./test/run-node.mjs";
import { runWithSummary } from "./test/run-stages.mjs";
import { runTests } from "./test/run-tests.mjs";

const storedSettings = { file: "src/course/lab/every-scenario.test.ts", pattern: "each scenario has the stored" };

const steps = [
  { name: "refutations", run: () => node("--import", "tsx", "scripts/find-refutations.ts") },
  { name: "settings", run: () => runTests({ picks: [storedSettings], options: { update: true } }) },
  { name: "api", run: () => build() && node("scripts/gates/api.mjs") },
  { name: "costs", run: () => unmeasuredFiles().length === 0 || node("scripts/test-measure.mjs") },
];

const names = process.argv.slice(2);
const unknown = names.find((name) => steps.every((step) => step.name !== name));
if (unknown !== undefined)
  refuse(64, `there is no step "${unknown}"; the steps are ${steps.map(({ name }) => name).join(", ")}.`);
ensureReady(["generated", "code"]);
await runWithSummary(
  steps.filter(({ name }) => names.length === 0 || names.includes(name)),
  { keepGoing: true },
);
