import { expect, it } from "vitest";
import { DiskFullError } from "../errors.ts";
import type { Files, LogFile } from "../files/files.ts";
import { MemoryFiles } from "../files/memory-files.ts";
import { findSuperblock } from "./found-superblock.ts";
import { Superblock } from "./superblock.ts";
import { decodeSuperblock, encodeSynced } from "./superblock-format.ts";

/** After `whole` writes in place, each further one writes garbage and fails. */
const tearing = (files: MemoryFiles, left: { whole: number }): Files =>
  ({
    readSmall: files.readSmall.bind(files),
    writeSmall: files.writeSmall.bind(files),
    async open(path: string) {
      const file = await files.open(path);
      return {
        size: () => file.size(),
        close: () => file.close(),
        async writeDurably(bytes: Uint8Array, offset: number) {
          const isWhole = left.whole-- > 0;
          await file.writeDurably(isWhole ? bytes : bytes.map(() => 0x5a), offset);
          if (!isWhole) throw new DiskFullError("torn");
        },
      };
    },
  }) as unknown as Files;

it.each([0, 1, 2, 3])("writes that tear and fail after %i whole ones leave the last durable vote", async (whole) => {
  const files = new MemoryFiles();
  const left = { whole: Number.POSITIVE_INFINITY };
  const superblock = await Superblock.open(tearing(files, left), "d", await findSuperblock(files, "d"));
  let durable = 0;
  for (let vote = 1; vote <= 5; vote++) {
    if (vote === 2) left.whole = whole;
    superblock.setRecord({ path: "log", name: "vote", value: vote });
    durable = await superblock.pending!.then(
      () => vote,
      () => durable,
    );
    await superblock.forgetSynced().catch(() => undefined);
    const { synced, content } = await findSuperblock(files, "d");
    expect(synced).not.toBeNull();
    expect(content!.records[0]!.value).toBeGreaterThanOrEqual(durable);
  }
});

it.each([
  [1, false],
  [2, true],
])("if %i files of the superblock don't take a position, the write of the log fails: %s", async (failing, fails) => {
  let opened = 0;
  const memory = new MemoryFiles();
  const open = async (path: string): Promise<LogFile> => {
    const isFailing = opened++ < failing;
    return Object.assign(await memory.open(path), {
      writeNow: (_bytes: Uint8Array, _offset: number, onFailure?: (error: Error) => void) =>
        isFailing ? onFailure?.(new DiskFullError("no space")) : undefined,
    });
  };
  const files: Files = Object.assign(Object.create(memory), { open, writeSmall: memory.writeSmall.bind(memory) });
  const superblock = await Superblock.open(files, "d", await findSuperblock(memory, "d"));
  superblock.setRecord({ path: "log", name: "vote", value: 1 });
  await superblock.pending;
  const note = expect(() => superblock.noteSynced({ sequence: 1, end: 100, fileBytes: 200 }));
  if (fails) note.toThrow(DiskFullError);
  else note.not.toThrow();
  await superblock.close();
});

it("a seal holds only in its page cache, and only until another position is written without a seal", () => {
  const bytes = encodeSynced({ sequence: 1, end: 100, fileBytes: 200 }, "this boot");
  const isSealed = (id: string | null): boolean => decodeSuperblock(bytes, id).isSealed;
  expect(["this boot", "another boot", null].map(isSealed)).toEqual([true, false, false]);
  bytes.set(encodeSynced({ sequence: 1, end: 108, fileBytes: 200 }).subarray(0, 28));
  expect(isSealed("this boot")).toBe(false);
});

it("the newer of two whole files counts", async () => {
  const files = new MemoryFiles();
  const superblock = await Superblock.open(files, "d", await findSuperblock(files, "d"));
  superblock.setRecord({ path: "log", name: "vote", value: 1 });
  await superblock.pending;
  const old = (await files.readSmall("d/superblock"))!.slice();
  superblock.setRecord({ path: "log", name: "vote", value: 2 });
  await superblock.pending;
  await files.writeSmall("d/superblock", old);
  expect((await findSuperblock(files, "d")).content!.records[0]!.value).toBe(2);
});
