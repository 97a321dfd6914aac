import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { programAt } from "./find-program.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-programs-"));
afterAll(() => rmSync(folder, { recursive: true }));
for (const name of ["node.exe", "node.cmd", "app", "app.bat", "script.py"])
  writeFileSync(join(folder, name), "", { mode: 0o755 });

it.each([
  ["win32", "node", "node.exe"],
  ["win32", "node.cmd", "node.cmd"],
  ["win32", "app", "app.bat"],
  ["win32", "script.py", undefined],
  ["linux", "app", "app"],
  ["linux", "node", undefined],
] as const)("on %s, the program %s is the file %s", (platform, name, file) => {
  expect(programAt(join(folder, name), platform)).toBe(file && join(folder, file));
});
