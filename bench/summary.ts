// `npm run bench [-- --parts NAME,…] [--json|--markdown]`
//
// Produces the tables of README.md and docs/reference/performance.md. Other options, such as `--etcd PATH`, are passed
// on to each benchmark.
import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { type Measurement, measurementsMarkdown, measurementsText } from "./support/measurement.ts";
import { machineText, option } from "./support/options.ts";

const parts = new Map([
  ["service", ["service"]],
  ["etcd-api", ["etcd-api"]],
  ["roles", ["roles"]],
  ["memory", ["service", "--keys", "1000000"]],
  ["restart", ["service", "--log-mb", "1000"]],
  ...[
    "time-to-bug",
    "simulator",
    "programs",
    "databases",
    "explorer",
    "checkers",
    "maelstrom",
    "studio",
    "package",
  ].map((name): [string, string[]] => [name, [name]]),
]);

interface Report {
  readonly measurements: readonly Measurement[];
  /** Tables in Markdown. */
  readonly tables?: readonly string[];
}

const reportOf = (part: string): Report => {
  console.error(`measuring: ${part}`);
  const [name, ...args] = parts.get(part)!;
  const file = fileURLToPath(new URL(`${name}.js`, import.meta.url));
  // With --summary, a benchmark skips the rows that the documentation doesn't show.
  const { stdout } = spawnSync(process.execPath, [file, ...args, "--json", "--summary", ...process.argv.slice(2)], {
    encoding: "utf8",
    stdio: ["ignore", "pipe", "inherit"],
  });
  if (stdout !== "") return JSON.parse(stdout) as Report;
  console.error(`the part "${part}" failed, so its measurements are missing`);
  process.exitCode = 1;
  return { measurements: [] };
};

const wanted = option("parts")?.split(",") ?? [...parts.keys()];
const unknown = wanted.find((part) => !parts.has(part));
if (unknown !== undefined) {
  console.error(`there is no part "${unknown}": the parts are ${[...parts.keys()].join(", ")}.`);
  process.exit(64);
}
const machine = machineText();
if (process.argv.includes("--json"))
  console.log(
    JSON.stringify({ machine, ...Object.fromEntries(wanted.map((part) => [part, reportOf(part)])) }, null, 2),
  );
else {
  const format = process.argv.includes("--markdown") ? measurementsMarkdown : measurementsText;
  console.log(machine);
  for (const part of wanted) {
    const { tables = [], measurements } = reportOf(part);
    for (const text of [...tables, format(measurements)]) console.log(`\n${text}`);
  }
}
