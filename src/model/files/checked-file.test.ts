import { describe, expect, it } from "vitest";
import { appendChecked, cutToHead, emptyHead, type FileHead, readChecked } from "./checked-file.ts";
import { crc32 } from "./crc32.ts";
import type { FileStore } from "./file-store.ts";

const content = Uint8Array.from({ length: 45 }, (_, at) => 37 * at);

/** One file, written in parts of the given size. */
const written = (partBytes: number) => {
  const file = { bytes: [] as number[] };
  const store = {
    blockBytes: 8,
    append: (_name: string, bytes: Uint8Array) => void file.bytes.push(...bytes),
    read: (_name: string, offset: number, length: number) => Uint8Array.from(file.bytes.slice(offset, offset + length)),
    lengthOf: () => file.bytes.length,
    truncate: (_name: string, length: number) => void file.bytes.splice(length),
    damaged: () => {
      throw new Error("damaged");
    },
  } as unknown as FileStore;
  const heads: FileHead[] = [emptyHead(3)];
  for (let at = 0; at < content.length; at += partBytes)
    heads.push(appendChecked(store, "f", heads.at(-1)!, content.subarray(at, at + partBytes)));
  return { file, store, heads, head: heads.at(-1)! };
};

it("the checksum is CRC-32, whole or continued", () => {
  const digits = Uint8Array.from("123456789", (digit) => digit.charCodeAt(0));
  expect([crc32(0, digits, 0, 9), crc32(crc32(0, digits, 0, 2), digits, 2, 9)]).toEqual([0xcbf4_3926, 0xcbf4_3926]);
});

describe.each([1, 5, 8, 19, 45])("a file that was written in parts of %i bytes", (partBytes) => {
  it("has the same bytes and head as any other with its content", () => {
    const one = written(partBytes);
    const other = written(3);
    expect([one.file, one.head]).toEqual([other.file, other.head]);
  });

  it("gives every range of each earlier head", () => {
    const { store, heads } = written(partBytes);
    const wrong = heads.flatMap((head) =>
      Array.from({ length: (head.length + 1) ** 2 }, (_, at) => [
        at % (head.length + 1),
        Math.floor(at / (head.length + 1)),
      ])
        .filter(([from, to]) => from! <= to!)
        .filter(
          ([from, to]) => `${readChecked(store, "f", head, from!, to! - from!)}` !== `${content.subarray(from, to)}`,
        ),
    );
    expect(wrong).toEqual([]);
  });

  it("can be cut back to an earlier head, and continued", () => {
    const { store, heads, head, file } = written(partBytes);
    const before = [...file.bytes];
    const earlier = heads.at(-2)!;
    cutToHead(store, "f", earlier);
    expect(appendChecked(store, "f", earlier, content.subarray(earlier.length))).toEqual(head);
    expect(file.bytes).toEqual(before);
  });
});

it("every flipped bit is detected", () => {
  const { file, store, head } = written(5);
  for (let bit = 0; bit < 8 * file.bytes.length; bit++) {
    file.bytes[bit >> 3]! ^= 1 << (bit & 7);
    expect(() => readChecked(store, "f", head, 0, head.length)).toThrow("damaged");
    file.bytes[bit >> 3]! ^= 1 << (bit & 7);
  }
});

it("a block in the wrong place or of another file is detected, and so is a short file", () => {
  const { file, store, head } = written(5);
  expect(() => readChecked(store, "f", { ...head, file: 4 }, 0, 1)).toThrow("damaged");
  file.bytes.copyWithin(12, 0, 12);
  expect(() => readChecked(store, "f", head, 8, 1)).toThrow("damaged");
  file.bytes.pop();
  expect(() => readChecked(store, "f", head, 44, 1)).toThrow("damaged");
  expect(() => cutToHead(store, "f", head)).toThrow("damaged");
});
