import { execFileSync, spawnSync } from "node:child_process";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { scratchFolder } from "../e2e/cli/command.ts";

// The published schemas come with these two Python packages, so this test needs Python and its package registry.
const folder = scratchFolder();
const tool = (name: string) => join(folder, "bin", name);
beforeAll(() => {
  execFileSync("python3", ["-m", "venv", folder]);
  execFileSync(tool("pip"), ["install", "--quiet", "check-jsonschema==0.33.3", "kubernetes-validate==1.33.1"]);
});
afterAll(() => rmSync(folder, { recursive: true }));

it.each([
  ["github-actions.yml", "check-jsonschema", "--builtin-schema=vendor.github-workflows", "fail-fast"],
  ["kubernetes-job.yml", "kubernetes-validate", "--strict", "parallelism"],
])("%s fits its schema, and a misspelt field does not", (name, validator, option, field) => {
  const example = join("deploy", "campaign", name);
  expect(spawnSync(tool(validator), [option, example]).status).toBe(0);
  writeFileSync(join(folder, name), readFileSync(example, "utf8").replace(field, `${field}x`));
  expect(spawnSync(tool(validator), [option, join(folder, name)]).status).toBeGreaterThan(0);
});
