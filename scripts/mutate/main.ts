// `npm run mutate`: measures the checks with mechanical changes of protocols or hand-ins.
// README.md has the method.
import { join } from "node:path";
import { exitCodeOfSignal, stopSignals } from "../../src/cli/process/signals.ts";
import { BaselineError } from "./baseline.ts";
import { handInSubject } from "./hand-ins.ts";
import { Journal } from "./journal.ts";
import { parseOptions } from "./options.ts";
import { protocolSubject } from "./protocols.ts";
import { placeOf, problemsOf, type Row, reasonsIn, reportText, summaryOf } from "./report.ts";
import type { Site } from "./run-child.ts";
import { sampleOf } from "./sample.ts";
import { read } from "./targets.ts";
import type { Result } from "./trial.ts";

const { handIns, sample, seed, half, only, seconds, workers, list, json } = parseOptions();
const subjects = { protocols: protocolSubject(seconds), handIns: await handInSubject() };
const subject = handIns === true ? subjects.handIns : subjects.protocols;
const { mutants } = subject;
const chosen = (sample === undefined ? mutants : sampleOf(mutants, sample, seed, half)).filter(
  ({ id, file }) => only === undefined || only.test(id) || only.test(file),
);
const reasons = reasonsIn(read("scripts/mutate/harmless.txt"));

const tryAll = async (site: Site, journal: Journal<Result>, stop: () => void): Promise<void> => {
  // Harmless mutants take longest and are least likely to change the result, so they come last.
  const waiting = chosen
    .filter(({ id }) => !journal.entries.some((result) => result.id === id))
    .sort((a, b) => Number(reasons.has(a.id)) - Number(reasons.has(b.id)));
  let done = chosen.length - waiting.length;
  console.error(`${chosen.length} of ${mutants.length} mutants, ${done} of them already done in ${site.folder}`);
  if (waiting.length === 0) return;
  const tryMutant = await subject.prepare(site, waiting);
  const lane = async (): Promise<void> => {
    for (let mutant = waiting.shift(); mutant !== undefined; mutant = waiting.shift()) {
      const result = await tryMutant(mutant);
      journal.add(result);
      const outcome = ["runs", "tests"].includes(result.outcome) ? `found by ${result.outcome}` : result.outcome;
      const effort = `${result.cpuSeconds.toFixed(1)} s`;
      console.error(`${++done}/${chosen.length} ${mutant.id}: ${outcome}, ${effort}: ${result.evidence.slice(0, 240)}`);
    }
  };
  await Promise.all(Array.from({ length: workers }, lane)).finally(stop);
};

const measure = async (): Promise<number> => {
  const folder = await subject.bundle();
  const journal = new Journal<Result>(join(folder, `results-${seconds}.jsonl`));
  const stopping = new AbortController();
  let exitCode: number | undefined;
  for (const signal of stopSignals)
    process.on(signal, () => {
      exitCode = exitCodeOfSignal(signal);
      stopping.abort();
    });
  try {
    await tryAll({ folder, signal: stopping.signal }, journal, () => stopping.abort());
  } catch (error) {
    if (exitCode !== undefined) console.error("mutate: stopped. The same command continues from here.");
    else console.error("mutate:", error instanceof BaselineError ? error.message : error);
    exitCode ??= error instanceof BaselineError ? 1 : 70;
  }
  const tried = chosen.flatMap(({ id, file, line, text }): readonly Row[] => {
    const result = journal.entries.find((one) => one.id === id);
    return result === undefined ? [] : [{ ...result, file, line, text, harmless: reasons.get(id) }];
  });
  const rows = tried.filter(({ outcome }) => outcome !== "does not load");
  const summary = summaryOf(rows);
  const untried = chosen.length - tried.length;
  if (json === true) console.log(JSON.stringify({ all: mutants.length, untried, summary, mutants: rows }, null, 2));
  else if (rows.length > 0)
    console.log(reportText(rows, subject.runs) + (untried === 0 ? "" : `\nNot tried yet: ${untried}.`));
  const problems = problemsOf(rows);
  for (const problem of problems) console.error(`mutate: ${problem}`);
  return exitCode ?? (summary.unexplained > 0 || problems.length > 0 ? 1 : 0);
};

const ids = new Set(Object.values(subjects).flatMap((one) => one.mutants.map(({ id }) => id)));
const gone = [...reasons.keys()].filter((id) => !ids.has(id));
if (gone.length > 0) console.error(`mutate: harmless.txt lists mutants that no longer exist: ${gone.join(", ")}`);
if (chosen.length === 0) {
  console.error("mutate: --only matches no mutant. --list shows them.");
  process.exitCode = 64;
} else if (list === true) console.log(json === true ? JSON.stringify(chosen, null, 2) : chosen.map(placeOf).join("\n"));
else
  process.exitCode = await measure().catch((error: unknown) => {
    if (!(error instanceof BaselineError)) throw error;
    console.error("mutate:", error.message);
    return 1;
  });
