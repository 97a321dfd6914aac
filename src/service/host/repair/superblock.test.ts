import { expect, it } from "vitest";
import { DiskFullError } from "../errors.ts";
import type { Files } from "../files/files.ts";
import { MemoryFiles } from "../files/memory-files.ts";
import { findSuperblock } from "./found-superblock.ts";
import { Superblock } from "./superblock.ts";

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
  const [files, left] = [new MemoryFiles(), { whole: Number.POSITIVE_INFINITY }];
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
