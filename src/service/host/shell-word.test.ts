import { expect, it } from "vitest";
import { shellWord } from "./shell-word.ts";

it.each([
  ["mine.ts#one", "mine.ts#one", "mine.ts#one"],
  ["C:\\data\\0.json", "'C:\\data\\0.json'", "C:\\data\\0.json"],
  ["Ann's data", "'Ann'\\''s data'", `"Ann's data"`],
  ["#1", "'#1'", '"#1"'],
])("%s is quoted as a single word for sh and for cmd.exe", (word, ...quoted) => {
  expect([shellWord(word, "linux"), shellWord(word, "win32")]).toEqual(quoted);
});
