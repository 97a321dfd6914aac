import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { filesOfPart, testPartNames } from "../../scripts/test/campaign-parts.mjs";
import { testFiles } from "../../scripts/test/test-files.mjs";

const root = fileURLToPath(new URL("../..", import.meta.url));
const campaign = (...args: string[]) =>
  spawnSync(process.execPath, ["scripts/campaign.mjs", ...args], { cwd: root, encoding: "utf8" });

describe("npm run campaign", () => {
  it("has every test file in exactly one part, and no part without one", () => {
    const parts = testPartNames.map(filesOfPart);
    expect(parts.flat().sort()).toEqual(testFiles().sort());
    expect(parts).not.toContainEqual([]);
  });

  it("runs all parts if none is named", () => {
    expect(JSON.parse(campaign("--list", "--json").stdout)).toEqual([...testPartNames, "chaos", "judges"]);
  });

  it("refuses an unknown part, and names the parts", () => {
    expect(campaign("test")).toMatchObject({
      status: 64,
      stderr: expect.stringMatching(/no part "test".*cli-tests/s),
    });
  });
});
