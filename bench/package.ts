// `npm run bench -- package [--json]`
//
// Measures the median CPU time to import an entry point in a fresh process, the CPU time of two commands, and the
// package's size and file count.

import { spawnSync } from "node:child_process";
import { commandRows } from "./support/command-start.ts";
import { type Measurement, measurementsText } from "./support/measurement.ts";
import { median } from "./support/processor-time.ts";

const imports = 15;

const measured = (entry: string): number => {
  const script = `const before = process.cpuUsage(); await import("${entry}"); const { user, system } = process.cpuUsage(before); console.log((user + system) / 1000);`;
  const { stdout } = spawnSync(process.execPath, ["--input-type=module", "-e", script], { encoding: "utf8" });
  return Number(stdout);
};

const importRow = (entry: string): Measurement => ({
  what: `import "${entry}"`,
  measured: median(Array.from({ length: imports }, () => measured(entry))),
  unit: "ms of CPU",
});

/** Measures the files that `npm pack` would include. */
const packed = (): readonly Measurement[] => {
  const options = { encoding: "utf8", shell: process.platform === "win32" } as const;
  const { stdout } = spawnSync("npm", ["pack", "--dry-run", "--json", "--ignore-scripts"], options);
  const [{ unpackedSize, entryCount }] = JSON.parse(stdout) as [{ unpackedSize: number; entryCount: number }];
  return [
    { what: "package, unpacked, without dependencies", measured: unpackedSize / 1e6, unit: "MB" },
    { what: "package, files", measured: entryCount, unit: "" },
  ];
};

const measurements = [
  ...["quorate", "quorate/client", "quorate/node"].map(importRow),
  ...(await commandRows()),
  ...packed(),
];
console.log(
  process.argv.includes("--json") ? JSON.stringify({ measurements }, null, 2) : measurementsText(measurements),
);
