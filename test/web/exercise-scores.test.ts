import { join } from "node:path";
import { expect, it } from "vitest";
import { exercises } from "../../src/course/lab/exercises/index.ts";
import { casesOf, handInFiles, mainFile, variedFiles, writeFiles } from "../exercises/cases.ts";
import { gradesOf } from "../exercises/grading.ts";
import { open } from "./browser.ts";
import { check, press, staticStudio } from "./exercise-controls.ts";

const { urlOf, folder } = staticStudio();

const checkInPage = async (exercise: string, files: ReadonlyMap<string, string>, seed = 1) => {
  const page = await open("about:blank", { reducedMotion: "reduce" });
  const saved = [...files].map(([name, text]) => [`quorate.work.${name === mainFile ? `${exercise}.ts` : name}`, text]);
  await page.goto(urlOf("exercises"));
  await page.evaluate(`for (const [key, text] of ${JSON.stringify(saved)}) localStorage.setItem(key, text)`);
  await page.goto(urlOf(`exercise/${exercise}`));
  await press(page, "Tests");
  await page.getByLabel("Seed").fill(`${seed}`);
  return check(page);
};

const outcomes: Record<string, string | null> = {
  passed: "holds",
  failed: "violated",
  undecided: "unknown",
  "not run": null,
};

for (const { name } of exercises) {
  const { solutions, mistakes } = await casesOf({ name });

  // test/exercises shows that the command line gives each of them 100 points.
  it.each(solutions)(`${name}: %s gets 100 points in the page`, async (file) => {
    expect((await checkInPage(name, handInFiles(name, file))).score).toBe(100);
  });

  const mistake = mistakes.at(-1)!;
  it(`${name}: a faulty hand-in gets the command line's result in each test`, async () => {
    const files = variedFiles(name, mistake);
    const [{ score, tests }] = gradesOf([writeFiles(join(folder, name), files), "--seed", "7"]) as [
      ReturnType<typeof gradesOf>[0],
    ];
    const expected = tests.flatMap((test) => (test.name === "processes" ? [] : [[test.name, outcomes[test.result]]]));
    expect(score).toBeLessThan(100);
    expect(await checkInPage(name, files, 7)).toEqual({ score, outcomes: Object.fromEntries(expected) });
  });
}
