import { expect, it } from "vitest";
import { isByRoundEdit } from "../faults/rounds/round-runs.ts";
import { sourceAt } from "./run-sources.ts";

const seedsOf = (kind: "plain" | "by round", hasRounds: boolean): readonly number[] =>
  Array.from({ length: 16 }, (_, at) => sourceAt(1, at, hasRounds)).flatMap((source) => {
    if (source.kind !== "seed") return [];
    const isOfKind = kind === "plain" ? source.edits.length === 0 : source.edits.some(isByRoundEdit);
    return isOfKind ? source.seed : [];
  });

it("the seeds 1, 5, 9 and so on give plain runs", () => expect(seedsOf("plain", true)).toEqual([1, 5, 9, 13]));

it("with roundOf, the even seeds after the first ten runs draw faults for each round", () => {
  expect(seedsOf("by round", true)).toEqual([12, 14, 16]);
  expect(seedsOf("by round", false)).toEqual([]);
});
