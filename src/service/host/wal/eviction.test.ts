import { expect, it } from "vitest";
import { drawing } from "../../../../test/support/drawing.ts";
import { applyFrame, type DiskImage, EvictedEntry, entryAt, type Write } from "../../../model/index.ts";
import { LogCorruptError } from "../errors.ts";
import { MemoryFiles } from "../files/memory-files.ts";
import { WriteAheadLog } from "./write-ahead-log.ts";

const open = (files: MemoryFiles) =>
  WriteAheadLog.open({
    ...{ directory: "log", files, segmentBytes: 16_384, residentBytesMax: 4_000 },
    onDurable: () => undefined,
    onFailure: (error) => expect.unreachable(error.message),
  });

const logOf = (image: DiskImage, path: string) => image.get(path)?.logs.get("log") ?? { first: 0, entries: [] };
const contentOf = (image: DiskImage, path: string) => {
  const log = logOf(image, path);
  return log.entries.map((_, at) => entryAt(log, log.first + at));
};

/** One log is short and busy. The other one is rarely written, so compaction has to move it. */
const drawWrite = (draw: (below: number) => number, image: DiskImage): Write => {
  const path = draw(8) === 0 ? "slow" : "busy";
  const { first, entries } = logOf(image, path);
  const end = first + entries.length;
  if (draw(60) === 0) return { kind: "forget", path };
  if (draw(10) === 0) return { kind: "cut-from", path, name: "log", index: Math.max(first, end - 2) };
  if (entries.length > 12) return { kind: "cut-before", path, name: "log", index: end - 6 };
  return { kind: "append", path, name: "log", value: "ab"[draw(2)]!.repeat(600 * draw(4)) };
};

it.each([1, 2, 3, 4])(
  "evicted entries read back as written, across truncation and compaction: seed %i",
  async (seed) => {
    const files = new MemoryFiles();
    const log = await open(files);
    const plain: DiskImage = new Map();
    const draw = drawing(seed);
    let evicted = 0;
    for (let position = 1; position < 1_500; position++) {
      const frame = [drawWrite(draw, plain)];
      for (const image of [plain, log.image]) applyFrame(image, frame);
      log.write(frame, position);
      log.flush();
      if (draw(3) === 0) await new Promise(setImmediate);
      for (const path of ["slow", "busy"]) expect(contentOf(log.image, path)).toEqual(contentOf(plain, path));
      if (logOf(log.image, "slow").entries.some((entry) => entry instanceof EvictedEntry)) evicted++;
    }
    await log.close();
    expect(evicted).toBeGreaterThan(100);
    expect(files.contents.size).toBeLessThan(15);
    expect(contentOf((await open(files)).image, "slow")).toEqual(contentOf(plain, "slow"));
  },
);

it("reports damage to an evicted entry instead of returning it", async () => {
  const files = new MemoryFiles();
  const log = await open(files);
  const frame = ["a", "b"].map(
    (letter): Write => ({ kind: "append", path: "p", name: "log", value: letter.repeat(3_000) }),
  );
  applyFrame(log.image, frame);
  await log.writeDurably(frame);
  files.contents.get("log/0000000000000001.wal")!.bytes[1_000] = 0;
  expect(() => contentOf(log.image, "p")).toThrow(LogCorruptError);
  await log.close();
});
