// Firefox writes stack traces and error messages in its own way.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { replaced, solutionText } from "../exercises/cases.ts";
import { configuredLimitMs } from "../support/until.ts";
import { staticStudio } from "./exercise-controls.ts";
import { launchFirefox } from "./launch.ts";

const own = `import { defineExercise, findExercise } from "quorate";
  const usual = findExercise("reliable-broadcast");
  export default defineExercise({ ...usual, tests: usual.tests.slice(0, 1) });`;

const { urlOf } = staticStudio((folder) => {
  writeFileSync(join(folder, "own.ts"), own);
  return ["--exercises", join(folder, "own.ts")];
});

const eager = solutionText("reliable-broadcast", "eager.ts");
const statement = "s.seen.add(key);";
const place = `reliable-broadcast.ts:${eager.split("\n").findIndex((line) => line.includes(statement)) + 1}`;

const mistakes = [
  ["(s as any).no.such = 1;", "undefined"],
  ["while (true) {}", "does not end"],
  ['fetch("/reached");', "fetch is not defined"],
  ["(message as any).text = 1;", "modify a copy instead"],
] as const;

it("in Firefox, a student's error has its line and its run, and fails the test of a teacher's exercise", async () => {
  const browser = await launchFirefox();
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  page.setDefaultTimeout(configuredLimitMs());
  await page.goto(urlOf("exercise/reliable-broadcast"));
  for (const [code, words] of mistakes) {
    const saved = JSON.stringify(replaced(eager, [[statement, code]]));
    await page.evaluate(`localStorage.setItem("quorate.work.reliable-broadcast.ts", ${saved})`);
    await page.reload();
    await page.waitForSelector(".cm-content");
    await page.locator(".check-code").click();
    await page.waitForSelector(".counterexample canvas");
    const banner = await page.evaluate(`document.querySelector(".counterexample .banner").textContent`);
    for (const part of ["The test basic failed", words, place]) expect(banner).toContain(part);
  }
});
