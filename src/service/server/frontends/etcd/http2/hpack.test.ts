import { describe, expect, it } from "vitest";
import { hex, integer, literals } from "../../../../../../test/http2/raw-frames.ts";
import type { Violation } from "./frames.ts";
import { HpackDecoder } from "./hpack-decoder.ts";
import { encodeFields } from "./hpack-encoder.ts";

/** Decodes blocks with one table. Returns the fields of each, or why the first invalid one is refused. */
const decoded = (...blocks: readonly (string | Buffer)[]): string[] | string => {
  const decoder = new HpackDecoder();
  try {
    return blocks
      .map((block) => decoder.decode(typeof block === "string" ? hex(block) : block))
      .map((fields) => fields.map(({ name, value }) => `${name}=${value}`).join("|"));
  } catch (thrown) {
    return `${(thrown as Violation).error}: ${(thrown as Violation).why}`;
  }
};

const requests = [
  ":method=GET|:scheme=http|:path=/|:authority=www.example.com",
  ":method=GET|:scheme=http|:path=/|:authority=www.example.com|cache-control=no-cache",
  ":method=GET|:scheme=https|:path=/index.html|:authority=www.example.com|custom-key=custom-value",
];
const rest = (second: number): string =>
  `cache-control=private|date=Mon, 21 Oct 2013 20:13:${second} GMT|location=https://www.example.com`;
const cookie = "set-cookie=foo=ASDJKHQKBZXOQWEOPIUAXQWEOIU; max-age=3600; version=1";

describe("the decoder", () => {
  it.each([
    ["C.2.2", ["040c 2f73 616d 706c 652f 7061 7468"], [":path=/sample/path"]],
    ["C.2.3", ["1008 7061 7373 776f 7264 0673 6563 7265 74"], ["password=secret"]],
    [
      "C.3",
      [
        "8286 8441 0f77 7777 2e65 7861 6d70 6c65 2e63 6f6d",
        "8286 84be 5808 6e6f 2d63 6163 6865",
        "8287 85bf 400a 6375 7374 6f6d 2d6b 6579 0c63 7573 746f 6d2d 7661 6c75 65",
      ],
      requests,
    ],
    [
      "C.4",
      [
        "8286 8441 8cf1 e3c2 e5f2 3a6b a0ab 90f4 ff",
        "8286 84be 5886 a8eb 1064 9cbf",
        "8287 85bf 4088 25a8 49e9 5ba9 7d7f 8925 a849 e95b b8e8 b4bf",
      ],
      requests,
    ],
    [
      "C.6, after an update to its table size of 256",
      [
        `3fe101 4882 6402 5885 aec3 771a 4b61 96d0 7abe 9410 54d4 44a8 2005 9504 0b81 66e0 82a6 2d1b ff6e 919d 29ad 1718
         63c7 8f0b 97c8 e9ae 82ae 43d3`,
        "4883 640e ffc1 c0bf",
        `88c1 6196 d07a be94 1054 d444 a820 0595 040b 8166 e084 a62d 1bff c05a 839b d9ab 77ad 94e7 821d d7f2 e6c7 b335
         dfdf cd5b 3960 d5af 2708 7f36 72c1 ab27 0fb5 291f 9587 3160 65c0 03ed 4ee5 b106 3d50 07`,
      ],
      [`:status=302|${rest(21)}`, `:status=307|${rest(21)}`, `:status=200|${rest(22)}|content-encoding=gzip|${cookie}`],
    ],
  ])("decodes the example of RFC 7541, %s", (_, blocks, fields) => expect(decoded(...blocks)).toEqual(fields));

  const entry = (bytes: number): Buffer => literals([["a", "b".repeat(bytes - 33)]], 0x40);

  it.each([
    ["an entry that fills the table", [entry(4_096), "be"], `a=${"b".repeat(4_063)}`],
    ["the name of an entry that the new entry evicts", [entry(4_096), "7e 01 63", "be"], "a=c"],
    ["two size updates", ["20 3fe11f", entry(34), "be"], "a=b"],
    ["an empty string in Huffman's code", ["01 80"], ":authority="],
    ["the last entry of the static table", ["bd"], "www-authenticate="],
  ])("accepts %s", (_, blocks, last) => expect(decoded(...blocks).at(-1)).toBe(last));

  it.each([
    ["index 0", ["80"], "an index is out of range"],
    ["an index beyond the tables", [entry(34), "bf"], "an index is out of range"],
    ["a literal that was not to be indexed", ["01 00 11 00", "be"], "an index is out of range"],
    ["an entry that a larger one has evicted", [entry(34), entry(4_097), "be"], "an index is out of range"],
    ["an entry that a size update has evicted", [entry(34), "3f02 be"], "an index is out of range"],
    ["a table above 4,096 bytes", [integer(4_097, 5, 0x20)], "the table exceeds SETTINGS_HEADER_TABLE_SIZE"],
    ["a late size update", ["82 20"], "a table size update follows a field"],
    ["an integer that would overflow", ["ff ffffffff0f"], "an integer is too long"],
    ["a truncated integer", ["ff 80"], "a field block ends within a field"],
    ["a name without a value", ["41"], "a field block ends within a field"],
    ["a truncated string", ["01 02 61"], "a field block ends within a string"],
    ["padding with a zero", ["01 81 1e"], "a string has wrong padding"],
    ["padding of eight bits", ["01 81 ff"], "a string has wrong padding"],
    ["the symbol EOS", ["01 84 ffffffff"], "a string contains the symbol EOS"],
  ])("refuses %s", (_, blocks, why) => expect(decoded(...blocks)).toBe(`compression: ${why}`));
});

describe("the encoder", () => {
  it("uses the static table, and never the dynamic one", () =>
    expect(encodeFields({ ":status": 200, "content-type": "a", b: 1 })).toEqual(hex("88 0f10 0161 00 0162 0131")));

  it.each([0, 126, 127, 128, 254, 255, 16_510, 16_511])("encodes a value of %i bytes", (length) => {
    const value = "é".repeat(length);
    expect(encodeFields({ a: value }).equals(literals([["a", value]]))).toBe(true);
  });
});
