import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { picksOfPart, testPartNames } from "../../scripts/test/campaign-parts.mjs";
import { storedCosts } from "../../scripts/test/costs.mjs";
import { testFiles } from "../../scripts/test/test-files.mjs";

const root = fileURLToPath(new URL("../..", import.meta.url));
const campaign = (...args: string[]) =>
  spawnSync(process.execPath, ["scripts/campaign.mjs", ...args], { cwd: root, encoding: "utf8" });

describe("npm run campaign", () => {
  const parts = testPartNames.map(picksOfPart);
  const partsOf = (file: string, test: string) =>
    testPartNames.filter((_, at) =>
      parts[at]!.some((pick) => pick.file === file && new RegExp(pick.pattern ?? "").test(test)),
    );

  it("has every test in exactly one part, and no part without a file", () => {
    const costs = storedCosts();
    for (const file of testFiles())
      for (const test of ["a new test", ...Object.keys(costs[file]?.tests ?? {})])
        expect(partsOf(file, test), `${file}: ${test}`).toHaveLength(1);
    expect(parts).not.toContainEqual([]);
  });

  it("divides the tests of a long file between two parts", () => {
    const partsOfBatch = (batch: number) =>
      partsOf("test/programs/store/store.slow.test.ts", `the store keeps its promises, in batch ${batch} of seeds`);
    expect([4, 5].map(partsOfBatch)).toEqual([["simulated-store-tests"], ["more-simulated-store-tests"]]);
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
