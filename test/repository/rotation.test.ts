import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { cheapPicks } from "../../scripts/test/core.mjs";
import { storedCosts } from "../../scripts/test/costs.mjs";
import { firstSeedOf, sliceSeconds, slicesOf } from "../../scripts/test/rotation.mjs";
import { isFast, needsLargeTools, testFiles } from "../../scripts/test/test-files.mjs";
import { rotatingFiles } from "../../scripts/test/test-stages.mjs";

type Slice = { seconds: number; picks: { file: string; pattern?: string }[] };

const timesSelected = (slices: Slice[], file: string, name: string): number =>
  slices.flatMap(({ picks }) => picks).filter((pick) => pick.file === file && new RegExp(pick.pattern ?? "").test(name))
    .length;

describe("the slices", () => {
  const names = ["a (b)", "a (b) c", "a", "$1 * [2]", "five minutes"];
  const tests = { ...Object.fromEntries(names.map((name, at) => [name, at < 4 ? 50 : 300])), longer: 301 };
  const slices: Slice[] = slicesOf(["large", "small", "new"], {
    large: { seconds: 900, setupSeconds: 5, tests },
    small: { seconds: 100 },
  });

  it("select each test once, also a new one", () => {
    for (const name of [...names, "a new test", "longer than before"])
      expect(timesSelected(slices, "large", name), name).toBe(1);
    expect([timesSelected(slices, "small", "any"), timesSelected(slices, "new", "any")]).toEqual([1, 1]);
  });

  it("leave out a test of more than five minutes", () => {
    expect(timesSelected(slices, "large", "longer")).toBe(0);
  });

  it("reach every test within three rounds, although each run comes with a new file", () => {
    const costs: Record<string, object> = {};
    const add = (at: number) => Object.assign(costs, { [`file ${at}`]: { seconds: 1 + ((at * 37) % 60) } });
    for (let at = 0; at < 400; at++) add(at);
    const left = new Set(Object.keys(costs));
    const count = slicesOf([...left], costs).length;
    for (let number = 0; number < 3 * count; number++) {
      const all: Slice[] = slicesOf(Object.keys(add(400 + number)), costs);
      for (const { file } of all[number % all.length]!.picks) left.delete(file);
    }
    expect([...left]).toEqual([]);
  });

  it("of this repository take about five minutes each", () => {
    for (const { seconds } of slicesOf(rotatingFiles(), storedCosts())) {
      expect(seconds).toBeGreaterThan(0.4 * sliceSeconds);
      expect(seconds).toBeLessThan(1.5 * sliceSeconds);
    }
  });
});

describe("the stored costs", () => {
  it("cover every slow file, or `npm run test:measure` is due", () => {
    const costs = storedCosts();
    expect(testFiles().filter((file) => !isFast(file) && !needsLargeTools(file) && !(file in costs))).toEqual([]);
  });

  it("put the cheap tests of a file into the core, unless they add up to much", () => {
    const entry = { seconds: 29, setupSeconds: 1, cheapTests: 2, tests: { "a (b)": 9 } };
    const picks = cheapPicks({
      mixed: entry,
      many: { ...entry, seconds: 30 },
      none: { ...entry, cheapTests: 0 },
    });
    const core = [{ seconds: 0, picks }];
    expect(picks.map(({ file }) => file)).toEqual(["mixed"]);
    expect(["a", "a (b)", "a (b) c"].map((name) => timesSelected(core, "mixed", name))).toEqual([1, 0, 1]);
    expect(timesSelected(core, "mixed", "reaches every mark of the modules of its scenarios")).toBe(0);
  });
});

describe("the rotation number", () => {
  it("gives other seeds than those of npm test, and none beyond 31 bits", () => {
    expect([1, 2, 1_000_000].map(firstSeedOf)).toEqual([2_001, 4_001, 2_000_000_001]);
  });

  it("is refused if it is not a whole number", () => {
    const env = { ...process.env, QUORATE_ROTATION: "1e3" };
    const cwd = fileURLToPath(new URL("../..", import.meta.url));
    expect(spawnSync(process.execPath, ["scripts/test.mjs", "slice"], { cwd, env, encoding: "utf8" })).toMatchObject({
      status: 64,
      stderr: 'quorate: QUORATE_ROTATION must be a whole number from 1 to 1000000, but it is "1e3".\n',
    });
  });
});
