// `npm run bench -- histories [--operations N] [--only MODEL,…]`
//
// Measures the time and memory of `quorate check` on a million operations of each model. Ten clients write unique
// values. 0.5 % of their calls time out, and half of those take effect.
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { callsOf, createRandom } from "./object-history.ts";
import { type Measurement, measurementsText } from "./support/measurement.ts";
import { option } from "./support/options.ts";
import { recordedObjects } from "./support/recorded-objects.ts";

const operations = Number(option("operations") ?? 1_000_000);

const historyOf = (model: string): string => {
  const draw = createRandom(7);
  const step = recordedObjects[model]!(draw, operations);
  // Calls that have no effect are applied to a throwaway object.
  const lostStep = recordedObjects[model]!(draw, operations);
  const byTime: string[] = [];
  let effects = 0;
  const add = (time: number, event: object): void => {
    byTime[time] = `${byTime[time] ?? ""}${JSON.stringify(event)}\n`;
  };
  const calls = callsOf(operations, draw);
  const isVoid = calls.map(({ isLost }) => isLost && draw(2) === 0);
  const voids = isVoid.filter(Boolean).length;
  for (const [at, { process, invokedAt, returnedAt, isLost }] of calls.entries()) {
    // Effective calls are numbered from an even number, so that a lock history starts with an acquire.
    const {
      f,
      key,
      value,
      answer = value,
    } = isVoid[at] ? lostStep(at - effects, process, isLost) : step(voids + (voids % 2) + effects++, process, isLost);
    add(invokedAt, { process, type: "invoke", f, key, value });
    add(returnedAt, { process, type: isLost ? "info" : "ok", f, key, value: isLost ? value : answer });
  }
  return byTime.join("");
};

const reportsMemory = 'data:text/javascript,process.on("exit",()=>console.error(process.resourceUsage().maxRSS))';

const measure = (model: string, file: string): readonly Measurement[] => {
  writeFileSync(file, historyOf(model));
  const args = ["--import", reportsMemory, "dist/cli/main.js", "check", file, "--model", model];
  const start = performance.now();
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
  const seconds = (performance.now() - start) / 1_000;
  if (status !== 0) console.error(stdout, stderr);
  // Sum the peak memory of the command and of its child process.
  const megabytes = stderr.split("\n").reduce((sum, kibibytes) => sum + (Number(kibibytes) * 1_024) / 1e6, 0);
  return [
    { what: `${model}, time`, measured: status === 0 ? seconds : null, unit: "s" },
    { what: `${model}, memory`, measured: megabytes, unit: "MB" },
  ];
};

const folder = mkdtempSync(join(tmpdir(), "quorate-bench-"));
try {
  for (const model of option("only")?.split(",") ?? Object.keys(recordedObjects)) {
    const measurements = measure(model, join(folder, "history.jsonl"));
    console.log(measurementsText(measurements));
    if (measurements.some(({ measured }) => measured === null)) process.exitCode = 1;
  }
} finally {
  rmSync(folder, { recursive: true });
}
