import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { quorate, scratchFolder } from "./command.ts";

const cwd = scratchFolder();
afterAll(() => rmSync(cwd, { recursive: true }));

const writeCounter = (file: string, step: number): void =>
  writeFileSync(
    join(cwd, file),
    `import { replicate } from "quorate";
    const machine = { name: "counter", version: 1, init: () => ({ n: 0 }), apply: (s) => (s.n += ${step}), query: () => 0,
      parts: { part: () => ({ result: 0, next: null }), join: () => 0 } };
    const calls = () => ({ kind: "execute", command: null });
    export const scenario = replicate(machine).scenario({ id: "my/counter", title: "A counter", calls });`,
  );

const run = (line: string) => quorate(line.split(" "), { cwd });

it("the printed command replays an upgrade violation as long as both files are unchanged", () => {
  writeCounter("old.mjs", 1);
  writeCounter("new.mjs", 2);
  const violated = { status: 1, stdout: expect.stringContaining("Old logs replay the same (UPG1) is violated") };
  const found = run("run new.mjs --upgrade-from old.mjs --seconds 1");
  expect(found).toMatchObject(violated);
  const [, replay = ""] = /^npx quorate (replay .*)$/m.exec(found.stdout)!;
  expect(run(replay)).toMatchObject(violated);
  expect(run(replay.replace(" --upgrade-from old.mjs", "")).stderr).toContain("pass both files");
  writeCounter("old.mjs", 3);
  expect(run(replay).stderr).toContain("old.mjs has changed");
  expect(run("run new.mjs --upgrade-from ./new.mjs").stderr).toContain("compared with itself");
});
