import { expect, it } from "vitest";
import { abridged } from "./abridged.ts";
import { linesOfName, namesWidthOf } from "./lane-names.ts";

it("a label is cut only if its name is too long", () => {
  expect(abridged("vote(term 1, voteGranted true)", 20)).toMatch(/^vote(?:\(term 1, …\))?$/);
  expect(abridged("x".repeat(30), 20)).toBe(`${"x".repeat(19)}…`);
});

it.each([370, 1_000])("names of lanes are whole in a diagram of %i pixels", (width) => {
  const names = ["coordinator", "participant 1", "at participant 2"];
  expect(names.map((name) => linesOfName(name, namesWidthOf(names, width)).join(" "))).toEqual(names);
});

it("a name that is too long for two lines keeps its end", () => {
  const name = `${"host".repeat(30)}-17`;
  expect(linesOfName(name, namesWidthOf([name], 370)).at(-1)).toMatch(/^….*-17$/);
});
