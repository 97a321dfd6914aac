import { mkdtempSync, readdirSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { WriteStream } from "node:tty";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { violationText } from "../../tools/reports/text/report-text.ts";
import { nameReplay, replayNamed, replayNamesMax } from "./replay-names.ts";
import { terminalOf } from "./terminal.ts";

let cache = "";
const stored = (name = ""): string => join(cache, "quorate", "replays", name);

beforeEach(() => {
  cache = mkdtempSync(join(tmpdir(), "quorate-names-"));
  vi.stubEnv("XDG_CACHE_HOME", cache);
  vi.stubEnv("CI", "");
});

afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(cache, { recursive: true });
});

const printed = (isTTY: boolean): readonly string[] | null =>
  violationText(
    { property: "P1", clause: "wrong", diagram: "", replay: "q1:abc" },
    terminalOf({ isTTY } as WriteStream),
  ).match(/(?<=npx quorate ).*/g);

it("a terminal gets short names, a pipe the string once, and the log of a CI job only the string", () => {
  const name = nameReplay("q1:abc")!;
  expect(replayNamed(name)).toBe("q1:abc");
  expect(printed(true)).toEqual([`replay ${name}`, `studio ${name}`]);
  expect(printed(false)).toEqual(["replay q1:abc", `studio ${name}`]);
  vi.stubEnv("CI", "true");
  expect(printed(true)).toEqual(["replay q1:abc"]);
});

it("if the cache can't be written, a terminal gets the string", () => {
  writeFileSync(join(cache, "quorate"), "");
  expect(printed(true)).toEqual(["replay q1:abc"]);
});

it("an unknown or damaged name is refused with the way to the full string", () => {
  expect(() => replayNamed("run-00000000")).toThrow(/no run named run-00000000 here.*--json/);
  const name = nameReplay("q1:abc")!;
  writeFileSync(stored(name), "q1:ab");
  expect(() => replayNamed(name)).toThrow(/no run named/);
});

it("the cache drops its oldest string when it is full", () => {
  const oldest = nameReplay("q1:oldest")!;
  utimesSync(stored(oldest), 0, 0);
  for (let count = 1; count < replayNamesMax; count++) writeFileSync(stored(`other-${count}`), "");
  expect(replayNamed(nameReplay("q1:newest")!)).toBe("q1:newest");
  expect(readdirSync(stored())).toHaveLength(replayNamesMax);
  expect(() => replayNamed(oldest)).toThrow(/no run named/);
});
