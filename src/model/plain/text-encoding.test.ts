import { Buffer } from "node:buffer";
import { describe, expect, it } from "vitest";
import { decodeText, pieceDecoder } from "./text-encoding.ts";

const text = "a\r\nZoë \ufffd 名 😀";
const utf16 = (content: string): Buffer => Buffer.from(content, "utf16le");

const inPieces = (bytes: Uint8Array): string => {
  const decode = pieceDecoder();
  const pieces = [bytes.subarray(0, 3), ...[...bytes.subarray(3)].map((byte) => Uint8Array.of(byte))];
  return pieces.map((piece) => decode(piece, false)).join("") + decode(new Uint8Array(), true);
};

describe.each([
  ["whole", decodeText],
  ["in pieces", inPieces],
])("a file that is decoded %s", (_, decode) => {
  it.each([
    ["UTF-8", Buffer.from(text)],
    ["UTF-8 with a mark", Buffer.from(`\ufeff${text}`)],
    ["UTF-16 LE with a mark", utf16(`\ufeff${text}`)],
    ["UTF-16 BE with a mark", utf16(`\ufeff${text}`).swap16()],
  ])("is read as %s", (_, bytes) => expect(decode(bytes)).toBe(text));

  it.each([
    ["UTF-16 LE without a mark", utf16("plain"), "UTF-16 without a byte order mark"],
    ["UTF-16 BE without a mark", utf16("plain").swap16(), "UTF-16 without a byte order mark"],
    ["Latin-1", Buffer.from("Zoë is", "latin1"), "it is not valid UTF-8"],
    ["UTF-8 that ends within a character", Buffer.from(text).subarray(0, -1), "it is not valid UTF-8"],
    ["UTF-16 that ends within a character", utf16(`\ufeff${text}`).subarray(0, -1), "it is not valid UTF-16LE"],
  ])("is refused as %s", (_, bytes, cause) => {
    expect(() => decode(bytes)).toThrow(cause);
    expect(() => decode(bytes)).toThrow("Save it with the encoding UTF-8");
  });
});

it.each([[[0xfc, 0x20]], [[0xef, 0x20]], [[0xef, 0xbf]]])("the error has the position of the bytes %j", (invalid) => {
  const bytes = Buffer.concat([Buffer.from("\ufeffa\r\në\ufffd"), Buffer.from(invalid)]);
  expect(() => decodeText(bytes)).toThrow("(line 2, column 3)");
});

it("a named encoding applies to a file without a mark, and allows NUL characters", () => {
  expect(decodeText(Buffer.from("Zoë", "latin1"), "windows-1252")).toBe("Zoë");
  expect(decodeText(utf16(text), "utf-16le")).toBe(text);
  expect(decodeText(Buffer.from("\ufeffZoë"), "windows-1252")).toBe("Zoë");
  expect(decodeText(Buffer.from("a\0"), "utf-8")).toBe("a\0");
});
