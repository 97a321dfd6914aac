import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { changedRulesOf } from "../../scripts/build/changed-rules.ts";
import { knownBugs } from "../../src/course/lab/catalog/bugs.ts";
import type { SourceText } from "../../src/tools/reports/known-bug.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));
const read = (path: string): string => readFileSync(join(root, path), "utf8");

describe("the changed lines of known bugs", () => {
  const bugs = Object.fromEntries(knownBugs().map((bug) => [bug.id, changedRulesOf(bug)]));
  const places = Object.entries(bugs).flatMap(([bug, changes]) =>
    changes.flatMap(({ correct, asked }) =>
      [correct, ...(asked === undefined ? [] : [asked])].map((place) => ({ bug, ...place })),
    ),
  );

  it("every known bug has changed lines that differ from the correct ones", () => {
    expect(Object.entries(bugs).filter(([, changes]) => changes.length === 0)).toEqual([]);
    const same = Object.entries(bugs).filter(([, changes]) =>
      changes.some(({ correct, wrong }) => correct.text === wrong),
    );
    expect(same.map(([bug]) => bug)).toEqual([]);
  });

  it("each changed line matches exactly one source line, so that the build can locate it", () => {
    const linesOf = ({ file, text }: SourceText): readonly string[] =>
      read(file)
        .split("\n")
        .filter((line) => line.includes(text.split("\n")[0]!) && !/^\s*readonly /.test(line));
    const notOnce = places.filter((place) => linesOf({ ...place, text: place.anchor ?? place.text }).length !== 1);
    expect(notOnce.map(({ bug, file, text }) => `${bug}: ${file}: ${text}`)).toEqual([]);
  });
});
