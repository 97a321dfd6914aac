import { describe, expect, it } from "vitest";
import { kindOf, variantOf, variantOfWrites } from "./message-kind.ts";

const message = (body: unknown) => ({ channel: 1, body: { sequence: 7, body } });
const append = (...entries: readonly object[]) => message({ kind: "append", term: entries.length, entries });
const vote = (term: number, granted: boolean) => message({ kind: "vote", term, granted });
const countOf = (hashes: readonly number[]) => new Set(hashes).size;

describe("the kind of a message", () => {
  const messages = [
    append(),
    append({ command: "a" }),
    append({ command: "a" }, { command: "b" }),
    append({ command: "a" }, { members: [1] }),
    vote(1, true),
    vote(2, true),
    vote(2, false),
  ];

  it("depends on its tag, also inside an envelope", () => {
    expect(countOf(messages.map(kindOf))).toBe(2);
  });

  it("has variants by its flags and the sort of its last entry, but not by its data", () => {
    expect(countOf(messages.map(variantOf))).toBe(5);
  });
});

it("the variant of a disk write depends on the sorts of its writes, but not on their number or data", () => {
  const set = (name: string, value: number) => ({ kind: "set", path: "log", name, value }) as const;
  const frames = [
    [set("vote", 1)],
    [set("vote", 2), set("vote", 3)],
    [set("term", 1)],
    [set("term", 1), set("vote", 1)],
  ];
  expect(countOf(frames.map(variantOfWrites))).toBe(3);
});
