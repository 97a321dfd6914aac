import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { cheapPicks } from "../../scripts/test/core.mjs";
import { storedCosts, unmeasuredFiles } from "../../scripts/test/costs.mjs";
import { firstSeedOf, roundOf, sliceSecondsMax, slicesOf, slicesPerRound } from "../../scripts/test/rotation.mjs";
import { rotatingFiles } from "../../scripts/test/test-stages.mjs";

type Slice = { seconds: number; picks: { file: string; pattern?: string }[] };

const timesSelected = (slices: Slice[], file: string, name: string): number =>
  slices.flatMap(({ picks }) => picks).filter((pick) => pick.file === file && new RegExp(pick.pattern ?? "").test(name))
    .length;

describe("the slices", () => {
  const names = ["a (b)", "a (b) c", "a", "$1 * [2]", "five minutes"];
  const tests = { ...Object.fromEntries(names.map((name, at) => [name, at < 4 ? 50 : 300])), longer: 301 };
  const costs = { large: { seconds: 900, setupSeconds: 5, tests }, small: { seconds: 100 } };
  const slicesIn = (round: number): Slice[] => slicesOf(["large", "small", "new"], costs, round);

  it("select small files, new files and new tests once in each round", () => {
    for (const slices of [slicesIn(0), slicesIn(1)]) {
      for (const name of ["a new test", "longer than before"])
        expect(timesSelected(slices, "large", name), name).toBe(1);
      expect([timesSelected(slices, "small", "any"), timesSelected(slices, "new", "any")]).toEqual([1, 1]);
    }
  });

  it("take a sample of a large file, and the next round goes on from there", () => {
    const sampleIn = (round: number) => names.map((name) => timesSelected(slicesIn(round), "large", name));
    expect([0, 1, 2].map(sampleIn)).toEqual([
      [1, 1, 1, 1, 0],
      [1, 1, 0, 0, 1],
      [0, 0, 1, 1, 1],
    ]);
    expect([1, slicesPerRound, slicesPerRound + 1].map(roundOf)).toEqual([0, 0, 1]);
  });

  it("leave out a test of more than five minutes", () => {
    expect(timesSelected([0, 1, 2].flatMap(slicesIn), "large", "longer")).toBe(0);
  });

  it("reach every test within three rounds, although each run comes with a new file", () => {
    const costs: Record<string, object> = {};
    const add = (at: number) => Object.assign(costs, { [`file ${at}`]: { seconds: 1 + ((at * 37) % 60) } });
    for (let at = 0; at < 400; at++) add(at);
    const left = new Set(Object.keys(costs));
    const count = slicesOf([...left], costs, 0).length;
    for (let number = 0; number < 3 * count; number++) {
      const all: Slice[] = slicesOf(Object.keys(add(400 + number)), costs, 0);
      for (const { file } of all[number % all.length]!.picks) left.delete(file);
    }
    expect([...left]).toEqual([]);
  });

  describe.each([0, 1, 2, 3])("of this repository, in round %i,", (round) => {
    const slices: Slice[] = slicesOf(rotatingFiles(), storedCosts(), round);

    it("are at most 25, and take about ten minutes each", () => {
      const costs = slices.map(({ seconds }) => seconds);
      expect(slices.length).toBeLessThanOrEqual(25);
      expect(costs.reduce((sum, seconds) => sum + seconds) / slices.length).toBeLessThan(sliceSecondsMax);
      expect(Math.min(...costs)).toBeGreaterThan(0.5 * sliceSecondsMax);
      expect(Math.max(...costs)).toBeLessThan(1.25 * sliceSecondsMax);
    });

    it.each([
      ["test/programs/store/store.slow.test.ts", "under all faults"],
      ["test/e2e/damage/sweep.slow.test.ts", "flipped bits"],
    ])("include %s: %s", (file, words) => {
      const names = Object.keys(storedCosts()[file].tests).filter((name) => name.includes(words));
      expect(names.map((name) => timesSelected(slices, file, name))).toEqual([1]);
    });
  });
});

describe("the stored costs", () => {
  it("cover every slow file, or `npm run renew` is due", () => {
    expect(unmeasuredFiles()).toEqual([]);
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
