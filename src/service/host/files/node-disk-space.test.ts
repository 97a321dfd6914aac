import { join } from "node:path";
import { setImmediate as nextIteration } from "node:timers/promises";
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { until } from "../../../../test/support/until.ts";
import { applyFrame, type Write } from "../../../model/index.ts";
import { DiskFullError } from "../errors.ts";
import type { WriteAheadLogOptions } from "../wal/log-options.ts";
import { WriteAheadLog } from "../wal/write-ahead-log.ts";
import { DiskUsage } from "./disk-usage.ts";
import type { LogFile } from "./files.ts";
import { MemoryFiles } from "./memory-files.ts";
import { NodeDiskSpace } from "./node-disk-space.ts";
import { NodeFileStore } from "./node-file-store.ts";

/** It gives a reserve of 512 KiB, in four files. */
const segmentBytes = 64 * 1024;

class Volume extends MemoryFiles {
  capacity = Number.POSITIVE_INFINITY;
  /** Another program takes every byte as soon as it is free. */
  isContested = false;

  bytesIn(directory = ""): number {
    return [...this.contents].reduce(
      (sum, [path, { bytes }]) => sum + (path.startsWith(directory) ? bytes.length : 0),
      0,
    );
  }

  fill(): void {
    this.capacity = this.bytesIn();
  }

  override async open(path: string): Promise<LogFile> {
    const file = await super.open(path);
    const extendTo = async (end: number): Promise<void> => {
      if (this.isContested) this.fill();
      const growth = end - (await file.size());
      if (growth > 0 && this.bytesIn() + growth > this.capacity) throw Object.assign(new Error(), { code: "ENOSPC" });
    };
    const write = file.writeDurably.bind(file);
    const reserve = file.reserve.bind(file);
    file.writeDurably = (bytes, offset) => extendTo(offset + bytes.length).then(() => write(bytes, offset));
    file.reserve = (offset, length) => extendTo(offset + length).then(() => reserve(offset, length));
    return file;
  }
}

beforeEach(() => {
  // With a real timeout, the log would write its idle mark only on a slow machine, and that can take a spare file.
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval", "setTimeout", "clearTimeout", "performance"] });
  // It asks the real file system, which may take longer than the turns that stand for a second here.
  vi.spyOn(DiskUsage.prototype, "update").mockResolvedValue();
});
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

const passSeconds = async (seconds: number): Promise<void> => {
  for (let second = 0; second < seconds; second++) {
    vi.advanceTimersByTime(1_000);
    for (let turn = 0; turn < 5; turn++) await nextIteration();
  }
};

const passTimeUntil = (holds: () => boolean): Promise<unknown> => until(() => passSeconds(1).then(holds));

type Options = Pick<WriteAheadLogOptions, "segmentBytes" | "before">;

const nodeOn = async (files: Volume, options: Options = { segmentBytes }, mayShrink = true) => {
  const events: string[] = [];
  const onFailure = (error: Error): void => void events.push(error.message);
  const onSpace = (lack: Error | null): void => void events.push(lack === null ? "back" : "low");
  const space = await NodeDiskSpace.open({ directory: "nowhere", files, aheadBytes: segmentBytes, onSpace, onFailure });
  const onTornTail = (): void => void events.push("torn");
  const directory = join("nowhere", "log");
  const log = await WriteAheadLog.open({ ...options, directory, files, space, onDurable() {}, onFailure, onTornTail });
  const store = await NodeFileStore.open({ directory: join("nowhere", "files"), files, space, onFailure });
  const crash = (): Promise<unknown> => Promise.all([log.abandon(), store.abandon(), space.close()]);
  onTestFinished(async () => void (await crash()));
  space.reserveFor(0, mayShrink);
  await passTimeUntil(() => space.isLow || space.size.bytes >= space.size.targetBytes);
  // Writes don't wait for space here, so this rejects if there is none.
  const write = (one: Write): Promise<void> => {
    applyFrame(log.image, [one]);
    return log.writeDurably([one]);
  };
  const set = (value: string): Promise<void> => write({ kind: "set", path: "", name: "n", value });
  return { space, log, store, events, write, set, crash };
};

it("on a full disk the log writes many times its reserve, although every freed byte is taken, and survives restarts", async () => {
  const files = new Volume();
  let node = await nodeOn(files);
  files.isContested = true;
  const bytes = files.bytesIn();
  for (let round = 1; round <= 1_000; round++) {
    const value = `${round}`.padEnd(5_000);
    await node.set(value);
    if (round % 10 === 0) await passSeconds(1);
    if (round % 300 !== 0) continue;
    expect(node.events).toEqual(["low"]);
    await node.crash();
    node = await nodeOn(files);
    expect(node.log.image.get("")?.records.get("n")).toBe(value);
  }
  expect(files.bytesIn()).toBeGreaterThan(bytes - 2 * segmentBytes);
});

it("the room in the reserve leaves out a batch that is longer than its segment, while that batch is written", async () => {
  const files = new Volume();
  const { space, set } = await nodeOn(files);
  files.fill();
  const roomBytes = space.reserveBytes;
  const meanwhile: number[] = [];
  const open = files.open.bind(files);
  // The spare files are opened when the write has failed, before they lend anything.
  files.open = (path) => {
    meanwhile.push(space.reserveBytes);
    return open(path);
  };
  await set("x".repeat(300_000));
  expect(meanwhile[0]).toBeLessThan(roomBytes - 300_000 + space.marginBytes);
  expect(space.reserveBytes).toBeGreaterThan(roomBytes - 300_000 - 128 * 1024);
});

it("a write that needs the space of two spare files takes only the rest from the second", async () => {
  const files = new Volume();
  const resize = (path: string, length: number): void => {
    const content = files.contents.get(path)!;
    content.bytes = Uint8Array.from({ length }, (_, at) => content.bytes[at] ?? 0);
  };
  const moveSpace = (from: string, length: number, to: string, toLength: number): void => {
    resize(to, Math.min(toLength, files.bytesIn(to) + files.bytesIn(from) - length));
    resize(from, length);
  };
  const { space, set } = await nodeOn(Object.assign(files, { moveSpace }));
  files.fill();
  files.isContested = true;
  const { bytes } = space.size;
  await set("x".repeat(segmentBytes + 140_000));
  expect(bytes - space.size.bytes).toBeGreaterThan(140_000);
  expect(bytes - space.size.bytes).toBeLessThan(150_000);
});

it("after a start on a full disk, the log stays in a long segment that holds all that is left of the reserve", async () => {
  const files = new Volume();
  const before = await nodeOn(files);
  files.isContested = true;
  for (let round = 0; round < 1_000; round++) {
    await before.set("x".repeat(5_000));
    if (before.log.extents.at(-1)!.end > segmentBytes + 10_000 && before.log.extents.at(-1)!.sequence > 2) break;
  }
  await before.crash();
  for (const path of [...files.contents.keys()]) if (path.includes("spare")) await files.remove(path);
  const { set, log } = await nodeOn(files);
  await set("fits");
  expect(log.extents.at(-1)!.end).toBeGreaterThan(segmentBytes);
});

it("space is low from the first failed allocation until the reserve is whole again, without a write that notices", async () => {
  const files = new Volume();
  const { space, events, set } = await nodeOn(files);
  files.fill();
  await set("x".repeat(200_000));
  await passSeconds(3);
  expect([events, space.size.bytes < space.size.targetBytes]).toEqual([["low"], true]);
  files.capacity = Number.POSITIVE_INFINITY;
  await passTimeUntil(() => !space.isLow);
  expect([events, space.size.bytes]).toEqual([["low", "back"], space.size.targetBytes]);
});

it.each([0, 50_000])("without a reserve, a log of %i bytes makes room for a file that it waits for", async (bytes) => {
  const files = new Volume();
  files.capacity = 2.5 * segmentBytes;
  let isDue = false;
  const writeFile = async (): Promise<void> => {
    await (await files.open(join("nowhere", "features"))).writeDurably(new Uint8Array(20), 0);
    isDue = false;
  };
  const { set } = await nodeOn(files, { segmentBytes, before: () => (isDue ? writeFile() : null) });
  await set("x".repeat(bytes));
  await passSeconds(1);
  for (const path of files.contents.keys()) expect(path.includes("spare") && files.bytesIn(path) > 0).toBe(false);
  files.fill();
  isDue = true;
  await set("needs a feature");
  expect(isDue).toBe(false);
});

it("files wait in memory on a full disk, and take space from the reserve only for a sync", async () => {
  const files = new Volume();
  const { space, store } = await nodeOn(files);
  files.fill();
  store.append("values", new Uint8Array(100_000));
  await passTimeUntil(() => store.isWaiting);
  expect([space.size.bytes, space.unwrittenBytes]).toEqual([space.size.targetBytes, 100_000]);
  const number = store.sync();
  await passTimeUntil(() => store.synced === number);
  expect([files.bytesIn(join("nowhere", "files")), space.unwrittenBytes]).toEqual([100_000, 0]);
});

it("files that can't be written leave the log some of the reserve", async () => {
  const files = new Volume();
  const { store, set } = await nodeOn(files);
  files.isContested = true;
  store.append("values", new Uint8Array(2_000_000));
  store.sync();
  await passSeconds(3);
  for (let round = 0; round < 20; round++) await set("x".repeat(1_000));
  expect(store.synced).toBe(0);
});

/** One segment with 1 MB of live records, and twice as much that is dead. */
const nodeWithSparseLog = async (files: Volume) => {
  const node = await nodeOn(files, { segmentBytes: 64 * 1024 * 1024 });
  for (let at = 0; at < 300; at++)
    await node.write({ kind: "set", path: "", name: `${at % 100}`, value: `${at}`.padEnd(10_000) });
  return node;
};

it("a sync of files and a compaction of the log both end, although the reserve has room for only one", async () => {
  const files = new Volume();
  const { space, store, events } = await nodeWithSparseLog(files);
  // Half of it waits until the size stops growing.
  for (let call = 0; call < 2; call++) space.reserveFor(1_000_000, true);
  await passTimeUntil(() => space.size.bytes >= space.size.targetBytes);
  files.fill();
  space.noteFull(new DiskFullError("full"));
  store.append("values", new Uint8Array(1_400_000));
  const number = store.sync();
  // The periodic check plans the compaction while the files are being written.
  vi.advanceTimersByTime(1_000);
  await passTimeUntil(() => store.synced === number || events.length > 1);
  expect(events.filter((event) => event !== "back")).toEqual(["low"]);
  expect(files.bytesIn(join("nowhere", "log"))).toBeLessThan(2_000_000);
});

it("a compaction of the log stops if the disk fills, and the reserve has no room for the rest", async () => {
  const files = new Volume();
  const { space, set, events } = await nodeWithSparseLog(files);
  space.log!.compact(true);
  files.fill();
  await passSeconds(3);
  await set("an election");
  expect(events).toEqual(["low"]);
});

it("a quiet log frees the dead part of its only segment within half a minute", async () => {
  const files = new Volume();
  const { set } = await nodeOn(files, { segmentBytes: 64 * 1024 * 1024 });
  await set("x".repeat(12_000_000));
  await set("small");
  await passSeconds(30);
  expect(files.bytesIn(join("nowhere", "log"))).toBeLessThan(5_000_000);
});

it("small files that return to the reserve are joined, so that the log can run in them", async () => {
  const files = new Volume();
  const { space, store, set } = await nodeOn(files);
  const names = Array.from({ length: 30 }, (_, at) => `file ${at}`);
  for (const name of names) store.append(name, new Uint8Array(10_000));
  const first = store.sync();
  await passTimeUntil(() => store.synced === first);
  files.fill();
  await set("x".repeat(500_000));
  await passSeconds(1);
  const before = space.spareBytes;
  for (const name of names) store.remove(name);
  await passSeconds(3);
  expect(space.spareBytes).toBeGreaterThan(before + 150_000);
});

it("a start keeps the whole reserve until its user knows how much it needs", async () => {
  const files = new Volume();
  const first = await nodeOn(files);
  first.space.reserveFor(2_000_000, true);
  await passTimeUntil(() => first.space.size.bytes > 1_500_000);
  first.space.reserveFor(2_000_000, true);
  await passTimeUntil(() => first.space.size.bytes > 2_000_000);
  await first.crash();
  const { space } = await nodeOn(files, { segmentBytes }, false);
  await passSeconds(10);
  expect(space.size.bytes).toBeGreaterThan(2_000_000);
});

it("a reserve that was cut or removed is allocated again", async () => {
  const files = new Volume();
  await (await nodeOn(files)).crash();
  const [cut, removed] = await files.list(join("nowhere", "reserve"));
  files.contents.set(join("nowhere", "reserve", cut!), { bytes: Uint8Array.of(1, 2, 3) });
  await files.remove(join("nowhere", "reserve", removed!));
  const { space } = await nodeOn(files);
  expect(files.bytesIn(join("nowhere", "reserve"))).toBeGreaterThanOrEqual(space.size.targetBytes);
});
