// `npm run campaign`: all tests, with more seeds than elsewhere, then the chaos run and the judges. `npm run campaign --
// PART…` runs only these parts, and "tests" stands for all whose name ends in "-tests". `--list` only prints the parts and
// their files, or with `--json` their names. `--chaos-seconds N` sets how long the chaos run and the judges inject faults.
import { ensureReady } from "./build/make.mjs";
import { refuse } from "./build/setup.mjs";
import { picksOfPart, testPartNames } from "./test/campaign-parts.mjs";
import { node } from "./test/run-node.mjs";
import { runWithSummary } from "./test/run-stages.mjs";
import { seededStage } from "./test/test-stages.mjs";

const args = process.argv.slice(2);
const at = args.indexOf("--chaos-seconds");
const chaosSeconds = at < 0 ? "600" : String(args.splice(at, 2)[1]);
if (!/^[1-9]\d*$/.test(chaosSeconds)) refuse(64, "--chaos-seconds takes a whole number of seconds.");

const testParts = testPartNames.map((name) => {
  const picks = picksOfPart(name);
  return { ...seededStage(name, () => picks), picks };
});
const parts = [
  ...testParts,
  { name: "chaos", run: () => node("scripts/chaos.mjs", "--seconds", chaosSeconds) },
  { name: "judges", run: () => node("scripts/judges.mjs", "--seconds", chaosSeconds) },
];

function partsNamed(name) {
  if (name === "tests") return parts.filter((part) => part.name.endsWith("-tests"));
  const names = ["tests", ...parts.map((part) => part.name)];
  if (!names.includes(name)) refuse(64, `there is no part "${name}"; the parts are:\n  ${names.join("\n  ")}`);
  return parts.filter((part) => part.name === name);
}

const named = args.filter((arg) => !["--list", "--json"].includes(arg));
const wanted = named.length === 0 ? parts : [...new Set(named.flatMap(partsNamed))];

if (args.includes("--json")) {
  if (!args.includes("--list")) refuse(64, "--json needs --list.");
  console.log(JSON.stringify(wanted.map(({ name }) => name)));
} else if (args.includes("--list")) {
  const lineOf = ({ file, pattern }) => (pattern === undefined ? file : `${file} (some of its tests)`);
  for (const { name, picks = [] } of wanted) console.log([name, ...picks.map(lineOf)].join("\n  "));
} else {
  ensureReady();
  process.env.QUORATE_CAMPAIGN = "1";
  // One campaign reports every failure.
  await runWithSummary(wanted, { keepGoing: true });
}
