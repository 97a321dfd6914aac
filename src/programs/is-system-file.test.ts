import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { mayBeProgram } from "./is-system-file.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-"));
afterAll(() => rmSync(folder, { recursive: true }));

it.each([
  ["node:http", true],
  ["quorate/client", true],
  ["quorate", false],
  ["quorate/simulate", false],
])("a file that imports %s may be an ordinary program: %s", (specifier, expected) => {
  writeFileSync(join(folder, "file.mjs"), `import * as all from "${specifier}";`);
  expect(mayBeProgram(join(folder, "file.mjs"))).toBe(expected);
});
