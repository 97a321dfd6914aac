import { expect, it } from "vitest";
import type { KeyValueStorage } from "../../course/progress-store.ts";
import { storageOf } from "../../course/test-support/storage.ts";
import { SavedWork } from "./saved-work.ts";

const tabOn = (storage: KeyValueStorage) => new SavedWork(() => storage);
const filesOf = ({ files }: SavedWork) => Object.fromEntries(files.value);
const refuse = (): never => {
  throw new Error("refused");
};

it("files survive a reload, and two tabs keep each other's files", () => {
  const storage = storageOf(new Map([["quorate.progress.latest", "paxos"]]));
  const one = tabOn(storage);
  const other = tabOn(storage);
  one.write("raft.ts", "1");
  other.write("paxos.ts", "2");
  one.write("raft.ts", "3");
  one.write("notes.ts", "4");
  other.remove("notes.ts");
  one.write("empty.ts", "");
  expect(filesOf(tabOn(storage))).toEqual({ "raft.ts": "3", "paxos.ts": "2", "empty.ts": "" });
  expect([one.conflict.value, other.conflict.value]).toEqual(["", ""]);
});

it("a tab follows another one, and its version changes only with a text", () => {
  const storage = storageOf();
  const one = tabOn(storage);
  const other = tabOn(storage);
  one.write("raft.ts", "new");
  other.synchronize();
  const version = other.version.value;
  expect([filesOf(other), version]).toEqual([{ "raft.ts": "new" }, 1]);
  other.synchronize();
  other.write("raft.ts", "new");
  expect(other.version.value).toBe(version);
});

it("a tab that has missed a change does not overwrite it, and keeps its own text as a copy", () => {
  const storage = storageOf();
  const one = tabOn(storage);
  const stale = tabOn(storage);
  one.write("raft.ts", "newer");
  one.write("raft-2.ts", "taken");
  stale.write("raft.ts", "stale");
  expect(filesOf(tabOn(storage))).toEqual({ "raft.ts": "newer", "raft-2.ts": "taken", "raft-3.ts": "stale" });
  expect(filesOf(stale)["raft.ts"]).toBe("newer");
  expect(stale.conflict.value).toMatch(/Another tab has changed raft\.ts.*raft-3\.ts/);
});

it("a full storage loses no text, and gets it once there is room", () => {
  const items = new Map<string, string>();
  let storage = storageOf(items);
  const work = new SavedWork(() => storage);
  work.write("raft.ts", "short");
  storage = Object.assign(storageOf(items), { setItem: refuse });
  work.write("raft.ts", "long");
  work.synchronize();
  expect([filesOf(work), work.hasUnsaved.value]).toEqual([{ "raft.ts": "long" }, true]);
  storage = storageOf(items);
  work.synchronize();
  expect([filesOf(tabOn(storage)), work.hasUnsaved.value]).toEqual([{ "raft.ts": "long" }, false]);
});

it("a forbidden storage leaves the work in memory", () => {
  const work = new SavedWork(refuse);
  work.write("raft.ts", "1");
  work.write("notes.ts", "2");
  work.remove("notes.ts");
  expect([filesOf(work), work.hasUnsaved.value]).toEqual([{ "raft.ts": "1" }, true]);
});
