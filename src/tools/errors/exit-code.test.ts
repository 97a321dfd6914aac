import { expect, it } from "vitest";
import { exitCodeOfSearch } from "./exit-code.ts";

it("an interrupted search exits with 130, or with 1 if it found a violation", () => {
  const codes = (["holds", "unknown", "violated"] as const).map((outcome) => exitCodeOfSearch(outcome, true));
  expect(codes).toEqual([130, 130, 1]);
});
