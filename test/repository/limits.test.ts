import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { dialDefinitions } from "../../src/tools/simulator/scenario/settings.ts";
import { constantIn } from "./constant-in.ts";

// Checks that each constant in docs/reference/limits.md exists in the stated file with the stated value, and likewise
// the table of the simulator's settings.

const root = fileURLToPath(new URL("../..", import.meta.url));
const page = readFileSync(join(root, "docs", "reference", "limits.md"), "utf8");
const rows = [...page.matchAll(/^\| .+ \| ([\d,]+) \| .+ \| `(\w+)` in `(src\/[\w./-]+)` \|$/gm)].map(
  ([, value = "", name = "", file = ""]) => ({ name, value: Number(value.replaceAll(",", "")), file }),
);

describe("the page of limits", () => {
  it("lists each constant of a file once", () => {
    expect(rows.length).toBeGreaterThan(10);
    expect(new Set(rows.map(({ name, file }) => `${file} ${name}`)).size).toBe(rows.length);
    expect(page.match(/^\| (?!limit \||--- \|)/gm)).toHaveLength(rows.length);
  });

  it.each(rows)("$name is $value in $file", ({ name, value, file }) => {
    expect(constantIn(readFileSync(join(root, file), "utf8"), name)).toBe(value);
  });

  it("the source scan evaluates constants and detects a missing one", () => {
    expect(constantIn("const otherMax = 5;\n", "goneMax")).toBeUndefined();
    expect(constantIn("export const thereMax: number = 2 * 1_024;\n", "thereMax")).toBe(2_048);
    expect(constantIn("const limits = { otherMax: 5, thereMax: 1_024 };\n", "thereMax")).toBe(1_024);
  });
});

it("the settings have the defaults that docs/verify/faults.md lists", () => {
  const rows = [...readFileSync(join(root, "docs/verify/faults.md"), "utf8").matchAll(/^\| (`.*`) \| ([\d., ]+) \|/gm)];
  const listed = rows.flatMap(([, names, values]) =>
    names!.match(/\w+/g)!.map((name, at) => [name, { default: Number(values!.split(", ")[at]!.replace(",", "")) }]),
  );
  expect(listed).toHaveLength(11);
  expect(dialDefinitions).toMatchObject(Object.fromEntries(listed));
});
