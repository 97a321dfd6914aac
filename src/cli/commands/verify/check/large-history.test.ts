import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, expect, it } from "vitest";
import { isLargeHistory } from "./large-history.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-large-"));
afterAll(() => rmSync(folder, { recursive: true }));

const isLarge = (paths: readonly string[], stdin?: Buffer, memoryMb = 1_024): boolean =>
  isLargeHistory({ paths, stdin, memoryMb });
const megabytes = 25 * 1024 * 1024;

it("a history over 24 MB is checked in a separate process, whether it is a file, a folder, gzip or stdin", () => {
  const small = join(folder, "small.jsonl");
  const large = join(folder, "large.jsonl");
  for (const path of [small, large]) writeFileSync(path, "{}\n");
  truncateSync(large, megabytes);
  const run = join(folder, "run");
  mkdirSync(run);
  copyFileSync(large, join(run, "history.edn"));
  const packed = join(folder, "packed.gz");
  writeFileSync(packed, gzipSync(Buffer.alloc(megabytes, "\n")));
  expect([[small], [join(folder, "missing")], ["-"]].map((paths) => isLarge(paths))).toEqual([false, false, false]);
  expect([[large], [small, large], [run], [packed]].map((paths) => isLarge(paths))).toEqual([true, true, true, true]);
  expect([Buffer.alloc(megabytes), readFileSync(packed)].map((stdin) => isLarge(["-"], stdin))).toEqual([true, true]);
});

it("a small history is checked in a separate process if the memory limit is raised", () => {
  expect(isLarge(["-"], Buffer.from("{}"), 4_096)).toBe(true);
});
