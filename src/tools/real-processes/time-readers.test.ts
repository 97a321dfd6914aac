import { expect, it } from "vitest";
import { type Property, property } from "../checkers/index.ts";
import { notingTimeReads } from "./time-readers.ts";

it("notes only the properties that read a time", () => {
  const readers = new Set<string>();
  for (const field of ["name", "at", "wall"] as const) {
    const given = property({
      id: field,
      kind: "safety",
      text: "",
      init: () => [] as unknown[],
      on: (s, event) => s.push(event[field]),
    });
    const seen: unknown[] = [];
    (notingTimeReads(given, readers) as unknown as Property).on!(seen, { [field]: 7 } as never, null as never);
    expect(seen).toEqual([7]);
  }
  expect([...readers]).toEqual(["at", "wall"]);
});
