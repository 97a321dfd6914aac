import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setImmediate as nextIteration } from "node:timers/promises";
import { expect, it, onTestFinished } from "vitest";
import { until } from "../../../../test/support/until.ts";
import { seeded } from "../../../model/index.ts";
import { MemoryFiles } from "./memory-files.ts";
import { NodeDiskSpace } from "./node-disk-space.ts";
import { NodeFileStore } from "./node-file-store.ts";
import { nodeFiles } from "./node-files.ts";

const opened = async (files = new MemoryFiles()) => {
  const events: string[] = [];
  const onFailure = (error: Error): void => void events.push(error.name);
  const onSpace = (lack: Error | null): void => void events.push(lack === null ? "space back" : "space low");
  const space = await NodeDiskSpace.open({ directory: "nowhere", files, aheadBytes: 4_096, onSpace, onFailure });
  onTestFinished(() => space.close());
  const store = await NodeFileStore.open({ directory: "files", files, onFailure, space });
  return { store, files, events };
};

const synced = async (store: NodeFileStore): Promise<void> => {
  const number = store.sync();
  await until(() => store.synced >= number);
};

it.each([1, 2, 3])(
  "reads give what was appended, wherever it is, and a sync puts it on disk (seed %i)",
  async (seed) => {
    const choices = seeded(seed);
    let count = 0;
    const below = (limit: number): number => choices.below("draw", 0, count++, limit);
    const { store, files } = await opened();
    const model = new Map<string, number[]>();
    for (let step = 0; step < 400; step++) {
      const name = `file ${below(3)}`;
      const action = below(20);
      if (action === 0) {
        store.remove(name);
        model.delete(name);
      } else if (action < 4) store.sync();
      else if (action < 7) await nextIteration();
      else {
        const bytes = Array.from({ length: 1 + below(30) }, () => below(256));
        store.append(name, Uint8Array.from(bytes));
        model.set(name, [...(model.get(name) ?? []), ...bytes]);
      }
      const content = model.get(name) ?? [];
      const offset = below(content.length + 2);
      const length = below(80);
      expect([...store.read(name, offset, length)]).toEqual(content.slice(offset, offset + length));
    }
    await synced(store);
    const { store: next } = await opened(files.copy());
    expect(new Map(next.names().map((name) => [name, [...next.read(name, 0, 1e6)]]))).toEqual(model);
  },
);

it("a full disk delays the sync until there is space, and more waits in memory than on a slow disk", async () => {
  const { store, files, events } = await opened();
  files.before = () => Promise.reject(Object.assign(new Error("full"), { code: "ENOSPC" }));
  store.append("a", new Uint8Array(17 * 1024 * 1024).fill(7));
  store.sync();
  await until(() => events.length > 0);
  expect([store.synced, store.isBacklogged, store.read("a", 5, 1)[0]]).toEqual([0, false, 7]);
  files.before = async () => {};
  await synced(store);
  await expect.poll(() => events).toEqual(["space low", "space back"]);
});

it("a removal does not wait behind a write that needs its space", async () => {
  const { store, files, events } = await opened();
  store.append("old", Uint8Array.of(1));
  await synced(store);
  const open = files.open.bind(files);
  const full = Object.assign(new Error("full"), { code: "ENOSPC" });
  files.open = (path) => (files.contents.has(join("files", "old")) ? Promise.reject(full) : open(path));
  store.append("new", Uint8Array.of(1));
  store.sync();
  await until(() => events.length > 0);
  store.remove("old");
  await synced(store);
  expect(events[0]).toBe("space low");
});

it("a failed write ends the node, and no sync completes", async () => {
  const { store, files, events } = await opened();
  files.before = () => Promise.reject(Object.assign(new Error("broken"), { code: "EIO" }));
  store.append("a", Uint8Array.of(1));
  store.sync();
  await until(() => events.length > 0);
  await store.abandon();
  expect([store.synced, events]).toEqual([0, ["StorageFailedError"]]);
});

it("a failed read ends the node before its caller can catch the error", async () => {
  const { store, files, events } = await opened();
  store.append("a", Uint8Array.of(1));
  await synced(store);
  files.contents.delete(join("files", "a"));
  expect(() => store.read("a", 0, 1)).toThrow("cannot read");
  expect(events).toEqual(["StorageFailedError"]);
});

it("a file that is removed before anything was written needs no directory", async () => {
  const folder = mkdtempSync(join(tmpdir(), "quorate-files-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const failures: Error[] = [];
  const store = await NodeFileStore.open({
    directory: join(folder, "files"),
    files: { ...nodeFiles, readNow: nodeFiles.readNow! },
    onFailure: (error) => failures.push(error),
  });
  store.append("short-lived", Uint8Array.of(1));
  store.remove("short-lived");
  store.append("kept", Uint8Array.of(2));
  const number = store.sync();
  await until(() => store.synced >= number || failures.length > 0);
  expect(failures).toEqual([]);
  expect(readdirSync(join(folder, "files"))).toEqual(["kept"]);
});
