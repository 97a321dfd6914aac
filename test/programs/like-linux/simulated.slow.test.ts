// The simulation gives the outcomes that real.long.test.ts confirms on Linux.
import { execFileSync } from "node:child_process";
import { rmSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { beforeAll, expect, it } from "vitest";
import { scratchFolder } from "../../e2e/cli/command.ts";
import { freshSeeds, runsOf } from "../../support/scale.ts";
import { cases, rounded } from "./cases.ts";
import type { SimulatedRun } from "./simulate.ts";

let runs: readonly (readonly SimulatedRun[])[];

beforeAll(() => {
  const folder = scratchFolder();
  const loader = new URL("../../support/native-typescript.mjs", import.meta.url).href;
  const script = fileURLToPath(new URL("simulate.ts", import.meta.url));
  const args = ["--no-warnings", "--import", loader, script, folder, ...freshSeeds(runsOf(2, 50)).map(String)];
  runs = JSON.parse(execFileSync(process.execPath, args, { encoding: "utf8" }));
  return () => rmSync(folder, { recursive: true });
});

it.each(cases.map((one, at) => [one.name, one, at] as const))("%s", (_, { expected, notTried = [] }, at) => {
  for (const run of runs[at]!) {
    expect(rounded(run.outcome!, expected, (seen, wanted) => Math.abs(seen - wanted) < 0.1)).toEqual(expected);
    expect(run.notTried).toEqual(notTried.map((part) => expect.stringContaining(part)));
  }
});
