import {
  chmodSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { DiskCache } from "./disk-cache.ts";

const bytesMax = 32 * 4_096;
const open = (): DiskCache => new DiskCache("test", bytesMax);

/** Returns the folder of a new, empty cache, and a function that lists its files. */
const emptyCache = () => {
  const home = mkdtempSync(join(tmpdir(), "quorate-cache-"));
  vi.stubEnv("XDG_CACHE_HOME", home);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(home, { recursive: true });
  });
  const folder = join(home, "quorate", "test");
  return { home, folder, files: () => readdirSync(folder).map((name) => join(folder, name)) };
};

it("keeps a text for other readers, in a file that only the user can read", () => {
  const { files } = emptyCache();
  open().set("key", "café");
  expect([open().get("key"), open().get("other")]).toEqual(["café", undefined]);
  expect(files().map((path) => statSync(path).mode & 0o777)).toEqual([0o600]);
});

it("keeps within its size, and removes the oldest files first", () => {
  const { folder, files } = emptyCache();
  const cache = open();
  writeFileSync(join(folder, "left.tmp"), "of a killed writer");
  utimesSync(join(folder, "left.tmp"), 1, 1);
  for (let key = 0; key < 100; key++) {
    (key < 50 ? cache : open()).set(String(key), "text");
    expect(files().length).toBeLessThanOrEqual(32);
  }
  cache.set("huge", "x".repeat(bytesMax));
  expect([cache.get("99"), cache.get("huge")]).toEqual(["text", undefined]);
  expect(files()).not.toContain(join(folder, "left.tmp"));
});

it.each([
  ["empty", () => ""],
  ["truncated", (entry: string) => entry.slice(0, -1)],
  ["changed", (entry: string) => entry.replace("text", "next")],
])("never returns an entry that is %s, and replaces it", (_, damage) => {
  const { files } = emptyCache();
  open().set("key", "text");
  for (const path of files()) writeFileSync(path, damage(readFileSync(path, "utf8")));
  expect(open().get("key")).toBeUndefined();
  open().set("key", "text");
  expect(open().get("key")).toBe("text");
});

it("never returns the entry of another key", () => {
  const { files } = emptyCache();
  for (const key of ["one", "two"]) open().set(key, key);
  const entries = files().map((path) => readFileSync(path));
  for (const path of files()) writeFileSync(path, entries.pop()!);
  expect([open().get("one"), open().get("two")]).toEqual([undefined, undefined]);
});

it("never uses a folder that other users can write", () => {
  const { folder } = emptyCache();
  open().set("key", "text");
  chmodSync(folder, 0o777);
  expect(open().get("key")).toBeUndefined();
});

it("never throws if its folder can't be created, or is removed", () => {
  const { home } = emptyCache();
  const earlier = open();
  rmSync(join(home, "quorate"), { recursive: true });
  writeFileSync(join(home, "quorate"), "");
  for (const cache of [earlier, open()]) {
    cache.set("key", "text");
    expect(cache.get("key")).toBeUndefined();
  }
});
