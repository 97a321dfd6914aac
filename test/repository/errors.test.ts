import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";

// docs/reference/errors.md must list every error class and exit code, with its cause and remedy.

const root = fileURLToPath(new URL("../..", import.meta.url));
const page = readFileSync(join(root, "docs", "reference", "errors.md"), "utf8");
const rows = page.split("\n").map((line) =>
  line
    .split("|")
    .slice(1, -1)
    .map((cell) => cell.trim()),
);

interface ErrorClass {
  readonly name: string;
  readonly code: string | undefined;
}

/** Finds the exported error classes in a source text, with their `code`. */
const errorClassesIn = (source: string): readonly ErrorClass[] =>
  [...source.matchAll(/^export class (\w+) extends \w*Error\b([\s\S]*?)^\}/gm)].map(([, name = "", body = ""]) => ({
    name,
    code: /^ {2}(?:override )?readonly code\b[^=\n]*= "([A-Z_]+)";$/m.exec(body)?.[1],
  }));

const sources = readdirSync(join(root, "src"), { recursive: true, encoding: "utf8" })
  .filter((path) => path.endsWith(".ts") && !path.endsWith(".test.ts"))
  .map((path) => readFileSync(join(root, "src", path), "utf8"));
const classes = sources.flatMap(errorClassesIn);

describe("the page of errors", () => {
  it("the source scan finds every class that extends an error class", () => {
    const written = sources.flatMap((source) => [...source.matchAll(/\bclass (\w+) extends \w*Error\b/g)]);
    expect(classes.map(({ name }) => name).sort()).toEqual(written.map(([, name]) => name).sort());
    expect(classes.length).toBeGreaterThan(5);
  });

  it.each(classes)("$name has the code $code, a cause and a remedy", ({ name, code }) => {
    const row = rows.find(([first]) => first === `\`${name}\``);
    expect(row?.[1]).toBe(`\`${code}\``);
    for (const cell of row?.slice(2) ?? []) expect(cell).not.toBe("");
  });

  it("lists exactly the existing classes, each with a distinct code", () => {
    const listed = rows.flatMap(([first = ""]) => /^`(\w+Error)`$/.exec(first)?.[1] ?? []);
    expect(listed.sort()).toEqual(classes.map(({ name }) => name).sort());
    expect(new Set(classes.map(({ code }) => code)).size).toBe(classes.length);
  });

  it("the source scan detects a class without a code", () => {
    expect(errorClassesIn(`export class Bare extends Error {\n  readonly name = "Bare";\n}\n`)).toEqual([
      { name: "Bare", code: undefined },
    ]);
  });

  it("explains every exit code, and no other", () => {
    const source = readFileSync(join(root, "src", "tools", "errors", "exit-code.ts"), "utf8");
    const known = [...source.matchAll(/^export const exit\w+ = (\d+);$/gm)].map(([, code]) => code);
    const listed = rows.flatMap(([first = ""]) => (/^\d+$/.test(first) ? [first] : []));
    expect(listed).toEqual(known);
  });
});
