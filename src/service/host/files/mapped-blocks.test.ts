import { expect, it } from "vitest";
import { ensureEqual, forSeeds } from "../../../../test/support/for-seeds.ts";
import { appendChecked, emptyHead, readChecked } from "../../../model/files/checked-file.ts";
import type { FileStore } from "../../../model/files/file-store.ts";
import { MappedBlocks } from "./mapped-blocks.ts";

/** Blocks of 8 bytes, of which 32 are cached. */
const cachedStore = () => {
  const contents = new Map<string, Uint8Array>();
  const store = {
    blockBytes: 8,
    reads: 0,
    cache: new MappedBlocks(8, 256),
    append: (name: string, bytes: Uint8Array) =>
      contents.set(name, Uint8Array.of(...(contents.get(name) ?? []), ...bytes)),
    read(name: string, offset: number, length: number) {
      store.reads++;
      return contents.get(name)!.slice(offset, offset + length);
    },
  };
  return store as typeof store & FileStore;
};

it("reads through the cache give what was appended, in every file and folder", () => {
  forSeeds(5, (draw) => {
    const store = cachedStore();
    const files = ["a", "a", "a", "b"].map((folder, at) => ({
      folder,
      head: emptyHead(1 + (at % 3)),
      bytes: [] as number[],
    }));
    for (let step = 0; step < 600; step++) {
      const file = draw.pick("file", files);
      const more = Array.from({ length: draw.below("length", 6) }, () => draw.below("byte", 256));
      file.head = appendChecked(store, file.folder, file.head, Uint8Array.from(more));
      file.bytes.push(...more);
      const offset = draw.below("offset", file.bytes.length + 1);
      const expected = file.bytes.slice(offset, offset + draw.below("count", 20));
      ensureEqual([...readChecked(store, file.folder, file.head, offset, expected.length)], expected, "a read");
    }
  });
});

it("consecutive reads share one read of the disk", () => {
  const store = cachedStore();
  const head = appendChecked(store, "a", emptyHead(1), new Uint8Array(8 * 33));
  for (let offset = 0; offset < head.length; offset += 4) readChecked(store, "a", head, offset, 4);
  expect(store.reads).toBe(3);
});
