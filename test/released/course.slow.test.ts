import { rmSync } from "node:fs";
import { expect, it, onTestFinished } from "vitest";
import { quorate, scratchFolder } from "../e2e/cli/command.ts";
import { gradesOf } from "../exercises/grading.ts";
import { releasedFile } from "./release.ts";

it.each([
  ["0.3.0", "its game", "crash.lesson.ts", ["sender-crashes"]],
  ["0.4.0", "its playgrounds", "payments.lesson.ts", ["payments", "plain-payments", "traitors", "promises"]],
  ["0.5.0", "its tasks", "tasks.lesson.ts", ["tasks"]],
] as const)("a lecturer's file of lessons for %s still runs, with %s", (release, _name, file, ids) => {
  const folder = scratchFolder();
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const written = quorate(["studio", "--out", folder, "--lessons", releasedFile(release, file)]);
  // A playground that can't run may cause only a warning.
  expect(written).toMatchObject({ status: 0, stderr: "" });
  expect(written.stdout.match(/(?<=#lesson\/)\S+/g)?.sort()).toEqual(ids.toSorted());
});

it("a hand-in that passed in 0.3.0 still passes", () => {
  expect(gradesOf([releasedFile("0.3.0", "hand-in.ts")])).toMatchObject([{ result: "passed" }]);
});
