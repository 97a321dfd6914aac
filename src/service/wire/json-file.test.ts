import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { readJsonFile } from "./json-file.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-json-"));
afterAll(() => rmSync(folder, { recursive: true }));
const file = join(folder, "replica.json");

const read = (content: string | Uint8Array): unknown => {
  writeFileSync(file, content);
  return readJsonFile(file);
};

const bigEndian = (text: string): Buffer => Buffer.from(text, "utf16le").swap16();

const value = { cluster: "bücher", path: "C:/data/\ufffd/名" };
const text = JSON.stringify(value, null, 2).replaceAll("\n", "\r\n");

describe("a JSON file that people write", () => {
  it.each([
    ["UTF-8 with CRLF", Buffer.from(text)],
    ["UTF-8 with a byte-order mark", Buffer.from(`\ufeff${text}`)],
    ["UTF-16 LE with a byte-order mark", Buffer.from(`\ufeff${text}`, "utf16le")],
    ["UTF-16 BE with a byte-order mark", bigEndian(`\ufeff${text}`)],
  ])("a JSON file is read as %s", (_, bytes) => expect(read(bytes)).toEqual(value));

  it.each([
    [
      "a comment",
      '{\n  // here\n  "a": 1\n}',
      "line 2, column 3: comments are not allowed in JSON. Remove the comment.",
    ],
    ["a trailing comma", '{\r\n  "a": 1,\r\n}', "line 2, column 9: a comma must not follow the last item. Remove it."],
    [
      "a trailing comma in a list",
      '{"a": [1, ]}',
      "line 1, column 9: a comma must not follow the last item. Remove it.",
    ],
    ["typographic quotes", "{“a”: 1}", 'line 1, column 2: “ is not a JSON quote. Use straight double quotes (").'],
    ["single quotes", "{'a': 1}", "line 1, column 2: ' is not a JSON quote. Use straight double quotes (\")."],
    ["no quotes", '{"a": yes}', 'line 1, column 7: "yes" is not a JSON value. Text needs double quotes (").'],
    [
      "a Windows path",
      '{"a": "C:\\data"}',
      "column 7: a backslash in this text is not valid JSON. Write / or \\\\ in paths.",
    ],
    ["a missing comma", '{"a": 1\n"b": 2}', "line 2, column 1: a comma is missing."],
    ["a missing colon", '{"a" 1}', "line 1, column 6: a colon is missing."],
    ["a missing end", '{"a": 1', "line 1, column 8: a } or a comma is missing."],
    ["a missing quote", '{"a": "b}', 'line 1, column 7: the closing " of this text is missing.'],
    ["a no-break space", '{\u00a0"a": 1}', "line 1, column 2: this space is not a JSON space. Type it again."],
    ["a Markdown fence", '```json\n{"a": 1}\n```', "line 1, column 1: ``` marks code in Markdown"],
    ["something after its end", '{"a": 1}\n}', "line 2, column 1: there is text after the end of the JSON value."],
    ["nothing", " \n", "replica.json: the file is empty."],
  ])("a JSON file is refused for %s, with the location", (_, content, sentence) => {
    expect(() => read(content)).toThrow(sentence);
  });

  it("a JSON file is refused in a legacy code page, with the location of the first invalid byte", () => {
    const legacy = Buffer.concat([Buffer.from('{\n  "a": "\ufffd b'), Buffer.from([0xfc]), Buffer.from('cher"\n}')]);
    expect(() => read(legacy)).toThrow(
      "replica.json cannot be read: it is not valid UTF-8 (line 2, column 12). Save it with the encoding UTF-8.",
    );
  });

  it("a JSON file in UTF-16 is refused without a byte order mark", () => {
    expect(() => read(bigEndian('{ "a": 1 }'))).toThrow("UTF-16 without a byte order mark. Save it with");
  });
});
