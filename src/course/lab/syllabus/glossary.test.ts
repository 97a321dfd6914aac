import { expect, it } from "vitest";
import { entryOf, glossary } from "./glossary.ts";
import { splitAtTerms, termsIn } from "./term-matching.ts";

it("each entry has its own id, and a definition in plain text", () => {
  expect(new Set(glossary.map(({ id }) => id)).size).toBe(glossary.length);
  expect(glossary.filter(({ definition }) => /\]\(|[*`†]| See /.test(definition))).toEqual([]);
});

it.each([
  ["Quorums", "quorum"],
  ["split-brain", "split-brain"],
  ["global stabilization time", "gst"],
  ["linearizability", "linearizable"],
  ["recorded", undefined],
  ["(", undefined],
])("the term %j has the entry %s", (term, id) => {
  expect(entryOf(term)?.id).toBe(id);
});

it("marks the first occurrence of a term, in any case and in the plural", () => {
  expect(splitAtTerms("Retries help. A retry may repeat.", ["retry"])).toEqual([
    { text: "Retries", term: "retry" },
    { text: " help. A retry may repeat." },
  ]);
});

it("finds whole words only, and prefers the longer term", () => {
  const terms = ["term", "commit", "commit index", "stop", "at-most-once"];
  expect(termsIn("Termination moves the commit index at most once, in crash-stop.", terms)).toEqual([
    "commit index",
    "at-most-once",
  ]);
});
