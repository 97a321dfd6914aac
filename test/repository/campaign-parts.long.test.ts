import { spawnSync } from "node:child_process";
import { join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";

const root = fileURLToPath(new URL("../..", import.meta.url));
const node = (...args: string[]) =>
  spawnSync(process.execPath, args, {
    cwd: root,
    encoding: "utf8",
    env: { ...process.env, QUORATE_CAMPAIGN: "1", QUORATE_TIERS: "fast,slow" },
  });

function list(...parts: string[]) {
  const lines = node("scripts/campaign.mjs", "--list", ...parts)
    .stdout.trimEnd()
    .split("\n");
  return {
    names: lines.filter((line) => !line.startsWith(" ")),
    files: lines.filter((line) => line.startsWith(" ")).map((line) => line.trim()),
  };
}

const listedByVitest = (
  JSON.parse(node("node_modules/vitest/vitest.mjs", "list", "--filesOnly", "--json").stdout) as {
    file: string;
    projectName: string;
  }[]
).map(({ file, projectName }) => ({ file: relative(root, file), projectName }));

describe("npm run campaign", () => {
  it("has every test file in exactly one part, and no part without one", () => {
    const parts = list("tests").names.map((name) => list(name).files);
    expect(parts.flat().sort()).toEqual(listedByVitest.map(({ file }) => file).sort());
    expect(parts).not.toContainEqual([]);
  });

  it("gives each file to the project that vitest.config.ts has for it", async () => {
    const { projectOf } = (await import(join(root, "scripts/test/test-files.mjs"))) as {
      projectOf(file: string): string;
    };
    expect(listedByVitest.filter(({ file, projectName }) => projectOf(file) !== projectName)).toEqual([]);
  });

  it("runs all parts if none is named", () => {
    expect(list().names).toEqual([...list("tests").names, "web", "chaos", "judges"]);
  });

  it("refuses an unknown part, and names the parts", () => {
    expect(node("scripts/campaign.mjs", "test")).toMatchObject({
      status: 64,
      stderr: expect.stringMatching(/no part "test".*cli-tests/s),
    });
  });
});
