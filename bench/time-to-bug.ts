// `npm run bench -- time-to-bug [--only REGEX] [--current] [--measure bugs|cost|rate|deep] [--cap-seconds 10] [--starts 3]
// [--slowest 20] [--json]`
//
// Measures the CPU time until default runs find each known bug, the cost of runs, and how often a search finds two deep
// bugs, beside release 0.5.0.
// `--only` matches the ids of bugs and scenarios. `--current` leaves the release out.
import { figure, measurementsText } from "./support/measurement.ts";
import { option } from "./support/options.ts";
import { deepBugMeasurements } from "./time-to-bug/deep-bugs.ts";
import { baselineCommit, baselineLab, currentLab } from "./time-to-bug/labs.ts";
import {
  bugMeasurements,
  costMeasurement,
  findText,
  type Row,
  rateMeasurement,
  slowestText,
} from "./time-to-bug/report.ts";
import { runCost } from "./time-to-bug/run-cost.ts";
import { isSlow, runRate } from "./time-to-bug/run-rate.ts";
import { bugsOf, timeToBug } from "./time-to-bug/search.ts";

const refuse = (sentence: string): never => {
  console.error(sentence);
  process.exit(64);
};

const positive = (name: string, value: number): number => {
  const number = Number(option(name) ?? value);
  return number > 0 ? number : refuse(`--${name} must be a positive number, not "${option(name)}".`);
};

const capSeconds = positive("cap-seconds", 10);
const starts = Math.ceil(positive("starts", 3));
const slowest = positive("slowest", 20);
const only = new RegExp(option("only") ?? "");
const part = option("measure");
const parts = ["bugs", "cost", "rate", "deep"];
if (part !== undefined && !parts.includes(part)) refuse(`--measure must be one of ${parts.join(", ")}, not "${part}".`);
const measures = (name: string): boolean => part === undefined || part === name;

if (part === "deep" && option("only") !== undefined) refuse("--measure deep has its own two bugs: leave out --only.");

const matching = bugsOf(currentLab).filter(({ id, scenario }) => only.test(id) || only.test(scenario));
const matchingScenarios = currentLab.scenarios.map(({ id }) => id).filter((id) => only.test(id));
if (matching.length + matchingScenarios.length === 0)
  refuse(`--only ${only.source} matches no known bug and no scenario.`);
const bugs = measures("bugs") ? matching : [];
const scenarios = measures("cost") ? matchingScenarios : [];
const consensusBugs = measures("rate") ? matching.filter(({ scenario }) => /raft|pbft/.test(scenario)) : [];

const isAlone = process.argv.includes("--current");
if (isAlone && (part === "cost" || part === "rate"))
  refuse(`--measure ${part} is a ratio to the release: leave out --current.`);
const baseline = isAlone ? undefined : await baselineLab();
if (!isAlone && baseline === undefined)
  console.error(`this clone lacks commit ${baselineCommit}: run \`git fetch --unshallow\` to compare with it.`);
const baselineBugs = new Map(baseline && bugsOf(baseline).map((bug) => [bug.id, bug]));

const rows = bugs.map((bug, at): Row => {
  const current = timeToBug(currentLab, bug, starts, capSeconds * 1_000);
  const old = baselineBugs.get(bug.id);
  const before = baseline && old && timeToBug(baseline, old, starts, capSeconds * 1_000);
  console.error(`${at + 1}/${bugs.length} ${bug.id}: ${findText(current)}${before ? ` (${findText(before)})` : ""}`);
  return { id: bug.id, current, baseline: before };
});

const costs = scenarios.flatMap((id) => {
  if (baseline?.findScenario(id) === undefined) return [];
  const cost = runCost(currentLab, baseline, id);
  console.error(`a run of ${id}: ${figure(cost.ratio)} ×, ${figure(cost.eventsRatio)} × the events`);
  return [cost];
});

const rates = consensusBugs.flatMap((bug) => {
  const old = baselineBugs.get(bug.id);
  if (baseline === undefined || old === undefined || !isSlow(baseline, old)) return [];
  const rate = runRate([currentLab, bug], [baseline, old], starts);
  console.error(`equal runs of ${bug.id}: ${figure(rate)} × as fast`);
  return [rate];
});

const measurements = [
  ...(rows.length === 0 ? [] : bugMeasurements(rows, capSeconds)),
  ...(isAlone || !measures("cost") ? [] : [costMeasurement(costs)]),
  ...(rates.length === 0 ? [] : [rateMeasurement(rates)]),
  ...(part === "deep" || (part === undefined && option("only") === undefined)
    ? deepBugMeasurements(baseline, starts)
    : []),
];
if (process.argv.includes("--json")) console.log(JSON.stringify({ bugs: rows, costs, measurements }, null, 2));
else console.log(`${rows.length === 0 ? "" : `${slowestText(rows, slowest)}\n\n`}${measurementsText(measurements)}`);
