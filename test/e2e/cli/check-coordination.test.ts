import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { quorateHere, scratchFolder } from "./command.ts";

const folder = scratchFolder();
afterAll(() => rmSync(folder, { recursive: true }));

const held = (token: number, startMs: number) => ({
  kind: "lock held",
  name: "job",
  token,
  startMs,
  endMs: startMs + 9,
});
const writes = [2, 4].map((token) => ({ kind: "fenced write", name: "job", token, revision: token + 1 }));

it.each([
  [0, "holds: 1 case checked", [held(2, 0), held(4, 10), ...writes]],
  [1, "held with token 2 until 9 ms", [held(2, 0), held(4, 5)]],
  [2, "has nothing to check it on", [held(2, 0), held(4, 10)]],
  [64, "line 2", [held(2, 0), { kind: "lock held" }]],
])("checking lock records in UTF-16 exits with %i: %s", async (code, text, records) => {
  const file = join(folder, "locks.jsonl");
  writeFileSync(file, `\ufeff${records.map((record) => JSON.stringify(record)).join("\r\n")}`, "utf16le");
  const { status, stdout, stderr } = await quorateHere(["check", file]);
  expect([status, stdout + stderr]).toEqual([code, expect.stringContaining(text)]);
  for (const line of stdout.split("\n")) expect(line.length).toBeLessThanOrEqual(80);
});
