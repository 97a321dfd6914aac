// `npm run bench -- track-record [--only REGEX] [--searches 10] [--current] [--markdown] [--write]`
//
// Measures the runs and the CPU time until `quorate run` finds each public bug, beside release 0.5.0. `--only` matches
// reports and packages. `--current` leaves the release out. `--write` renews the results in the manual.
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { cpus } from "node:os";
import { option } from "./support/options.ts";
import { builtRelease } from "./support/release.ts";
import { root } from "./support/system-costs.ts";
import { type Bug, bugs, runsMax } from "./track-record/bugs.ts";
import { installPackages, pinnedNode } from "./track-record/projects.ts";
import { type Find, meanText, type Row, resultsHeading, resultsMarkdown, rowText } from "./track-record/report.ts";
import { search } from "./track-record/search.ts";

const baseline = { name: "0.5.0", commit: "410c4f11" };
const page = "docs/verify/track-record.md";

const refuse = (sentence: string): never => {
  console.error(sentence);
  process.exit(64);
};

const searches = Number(option("searches") ?? 10);
if (!Number.isInteger(searches) || searches < 1) refuse("--searches must be a whole number of at least 1.");
const only = new RegExp(option("only") ?? "");
const chosen = bugs.filter((bug) => only.test(bug.report) || only.test(bug.package));
if (chosen.length === 0) refuse(`--only ${only.source} matches no report and no package.`);
const writes = process.argv.includes("--write");
if (writes && chosen.length < bugs.length) refuse("--write needs all bugs: leave out --only.");

const measure = async (bug: Bug, quorate: string): Promise<Row> => {
  const finds: Find[] = [];
  for (let at = 0; at < searches; at++) {
    const seed = 1 + at * runsMax;
    const outcome = await search(bug, { version: bug.affected, seed, runs: runsMax, quorate });
    if (at === 0 && quorate === root && bug.isFound === (outcome.kind === "holds")) {
      console.error(`${bug.report}: the first search contradicts bugs.json. Set "isFound" to ${!bug.isFound} there.`);
      process.exitCode = 1;
    }
    if (outcome.kind === "holds") continue;
    if (outcome.kind === "violated" && new RegExp(bug.clause).test(outcome.clause)) {
      finds.push(outcome);
      continue;
    }
    const what = outcome.kind === "violated" ? outcome.clause : outcome.output;
    console.error(`${bug.report}: the search from seed ${seed} counts as a miss, since it ended otherwise:\n${what}`);
    process.exitCode = 1;
  }
  return { bug, searches, finds };
};

const originText = (): string => {
  const outputOf = (program: string, ...args: string[]) => execFileSync(program, args, { encoding: "utf8" }).trim();
  const commit = outputOf("git", "rev-parse", "--short", "HEAD");
  const machine = `${cpus().length} × ${cpus()[0]?.model.trim()} with Node ${outputOf(pinnedNode, "-p", "process.versions.node")}`;
  return `These figures are from \`npm run bench -- track-record --searches ${searches}\` at commit ${commit},\non ${machine}.`;
};

installPackages();
const origin = originText();
const isAlone = process.argv.includes("--current");
const release = isAlone ? undefined : builtRelease(baseline.commit);
if (!isAlone && release === undefined)
  console.error(`this clone lacks commit ${baseline.commit}: run \`git fetch --unshallow\` to compare with it.`);

const rows: Row[] = [];
const releaseRows: Row[] = [];
for (const bug of chosen) {
  const row = await measure(bug, root);
  rows.push(row);
  console.error(`${rows.length}/${chosen.length} ${bug.report}: ${rowText(row)}`);
  if (release === undefined) continue;
  const releaseRow = await measure(bug, release);
  releaseRows.push(releaseRow);
  console.error(`    ${baseline.name}: ${rowText(releaseRow)}`);
}

const results = resultsMarkdown(rows, origin);
if (writes) writeFileSync(page, readFileSync(page, "utf8").split(resultsHeading)[0] + results);
console.log(process.argv.includes("--markdown") ? results : meanText(rows));
if (release !== undefined) console.log(`${baseline.name}: ${meanText(releaseRows)}`);
