import { describe, expect, it } from "vitest";
import { Random } from "../process/random.ts";
import { damage } from "./damage.ts";
import { pageBytes } from "./file-contents.ts";
import { FileSystem } from "./file-system.ts";
import type { FileInode } from "./inode.ts";
import { diskPages, Space } from "./space.ts";

/** A disk with the folders /a and /b, and a copy of a real folder with a file of two pages. */
const newDisk = () => {
  const clock = { nowMs: 1_000_000 };
  const size = 2 * pageBytes;
  const files = new FileSystem({
    node: 0,
    originals: {
      list: () => [{ name: "original", path: "/real/original", isFolder: false, size }],
      read: () => Buffer.alloc(size, 1),
    },
    wallMs: () => clock.nowMs,
    overflow: () => undefined,
  });
  const a = files.provide("/a")!;
  const b = files.provide("/b")!;
  files.mount("/real");
  const create = (name: string, directory = a): FileInode => {
    const file = files.newFile(0o644);
    files.rename([directory, name, file]);
    return file;
  };
  const write = (file: FileInode, bytes: Uint8Array, at = 0): number =>
    files.change(file, (contents) => contents.write(bytes, at, files.freePages));
  return { clock, files, a, b, create, write, usedPages: () => diskPages - files.freePages };
};

type Disk = ReturnType<typeof newDisk>;

const textOf = ({ contents }: FileInode): string => {
  const bytes = Buffer.alloc(contents.size);
  contents.read(bytes, 0);
  return bytes.toString();
};

/** The different results of 100 power losses. `prepare` returns the function that looks at the disk afterwards. */
const outcomes = (prepare: (disk: Disk) => () => string): readonly string[] => {
  const all = Array.from({ length: 100 }, (_, seed) => {
    const disk = newDisk();
    const look = prepare(disk);
    disk.files.losePower(new Random(seed));
    return look();
  });
  return [...new Set(all)].sort();
};

const names =
  ({ a, b }: Disk) =>
  () =>
    [...a.entries.keys(), ...b.entries.keys()].sort().join();

describe("a power loss", () => {
  it("changes the boot id, which takes no space, and exists only once a program has asked for it", () => {
    const { files } = newDisk();
    const bootId = (): string => textOf(files.find("/proc/sys/kernel/random/boot_id", true).inode as FileInode);
    expect(files.find("/proc", true).inode).toBeUndefined();
    files.fill(1);
    const first = bootId();
    expect([first, files.freePages]).toEqual([expect.stringMatching(/^[\da-f-]{36}\n$/), 1]);
    expect(bootId()).toBe(first);
    files.losePower(new Random(0));
    expect(bootId()).not.toBe(first);
  });

  it("keeps or loses each unsynced sector as a whole, and changes no other", () => {
    const found = outcomes(({ files, create, write }) => {
      const file = create("file");
      write(file, Buffer.alloc(4 * 512, "o"));
      files.sync(file);
      write(file, Buffer.alloc(2 * 512, "n"), 512);
      return () => textOf(file).replace(/(.)\1{511}/g, "$1");
    });
    expect(found).toEqual(["onno", "onoo", "oono", "oooo"]);
  });

  it("leaves of an unsynced append nothing, all, a part, or zeros", () => {
    const found = outcomes(({ files, create, write }) => {
      const file = create("file");
      write(file, Buffer.from("old"));
      files.sync(file);
      write(file, Buffer.from("+!"), 3);
      return () => textOf(file);
    });
    expect(found).toEqual(["old", "old\0", "old\0\0", "old+", "old+!"]);
  });

  it("loses only recent data of a file that is written all the time", () => {
    const found = outcomes(({ clock, create, write }) => {
      const file = create("file");
      write(file, Buffer.from("old"));
      clock.nowMs += 30_000;
      write(file, Buffer.from("new"));
      return () => textOf(file);
    });
    expect(found).toEqual(["new", "old"]);
  });

  it.each([
    [29_000, true],
    [30_001, false],
  ])("after %i ms, may lose data and a name that were never synced: %s", (ageMs, mayLose) => {
    const found = outcomes((disk) => {
      const file = disk.create("file");
      disk.write(file, Buffer.from("data"));
      disk.clock.nowMs += ageMs;
      return () => `${names(disk)()} ${textOf(file)}`;
    });
    expect(found.some((text) => !text.startsWith("file"))).toBe(mayLose);
    expect(found.some((text) => !text.endsWith("data"))).toBe(mayLose);
  });

  it("takes back the last few unsynced names, even of synced files", () => {
    const found = outcomes((disk) => {
      disk.create("1", disk.b);
      disk.create("2");
      disk.files.sync(disk.a);
      disk.files.sync(disk.create("3"));
      disk.create("4", disk.b);
      return names(disk);
    });
    expect(found).toEqual(["1,2", "1,2,3", "1,2,3,4"]);
  });

  it("keeps old names, even if the clock has stepped back since", () => {
    const found = outcomes((disk) => {
      disk.create("1");
      disk.clock.nowMs -= 60_000;
      disk.create("2");
      disk.clock.nowMs += 60_000;
      disk.create("3");
      return names(disk);
    });
    expect(found).toEqual(["1,2", "1,2,3"]);
  });

  it("takes back a rename as a whole", () => {
    const found = outcomes(({ files, a, create }) => {
      const old = create("file");
      const next = create("next");
      files.sync(a);
      files.rename([a, "file", next], [a, "next", undefined]);
      return () => `${a.entries.get("file") === old ? "old" : "new"} ${a.entries.has("next")}`;
    });
    expect(found).toEqual(["new false", "old true"]);
  });
});

it("damage truncates a file, removes it or flips a bit, and half of the time hits the latest one on purpose", () => {
  const texts = Array.from({ length: 300 }, (_, seed) => {
    const { clock, files, create, write } = newDisk();
    for (const name of "abcdefghij") {
      clock.nowMs++;
      write(create(name), Buffer.from("data"));
    }
    const text = damage(files, "/a", new Random(seed))!;
    const file = files.find(/\/a\/\w/.exec(text)![0], true).inode as FileInode | undefined;
    return {
      text,
      form: file === undefined ? "gone" : textOf(file) === "data" ? "whole" : file.contents.size < 4 ? "cut" : "flip",
    };
  });
  expect(new Set(texts.map(({ form }) => form))).toEqual(new Set(["gone", "cut", "flip"]));
  expect(texts.filter(({ text }) => text.includes("/a/j")).length / texts.length).toBeCloseTo(0.55, 1);
});

describe("space", () => {
  it("overflows above a gibibyte", () => {
    const overflowsAt = (bytes: number): boolean => {
      const space = new Space();
      const file = { links: 1, opens: 0, contents: { pages: 0 } };
      space.account(file as FileInode, () => Object.assign(file.contents, { pages: bytes / pageBytes }));
      return space.isOverflowing;
    };
    expect([2 ** 30, 2 ** 30 + pageBytes].map(overflowsAt)).toEqual([false, true]);
  });

  it("runs out in the middle of a write, but not for pages that a file has already", () => {
    const { files, create, write } = newDisk();
    const file = create("file");
    files.fill(1);
    expect(write(file, Buffer.alloc(2 * pageBytes, 1), 100)).toBe(pageBytes - 100);
    expect([write(file, Buffer.from("x"), pageBytes), file.contents.size]).toEqual([0, pageBytes]);
    expect(write(file, Buffer.from("x"))).toBe(1);
    files.fill(Number.POSITIVE_INFINITY);
    expect(write(file, Buffer.from("x"), pageBytes)).toBe(1);
  });

  it("is taken by zeros but not by holes, and freed by truncation", () => {
    const { files, create, write, usedPages } = newDisk();
    const file = create("file");
    write(file, Buffer.alloc(3 * pageBytes), 100 * pageBytes);
    expect(usedPages()).toBe(3);
    files.change(file, (contents) => contents.truncate(100 * pageBytes + 1));
    expect(usedPages()).toBe(1);
  });

  it("is freed once a file has neither a name nor a descriptor", () => {
    const { files, a, create, write, usedPages } = newDisk();
    const file = create("file");
    files.rename([a, "link", file]);
    files.count(file, "opens", 1);
    write(file, Buffer.from("x"));
    files.rename([a, "file", undefined], [a, "link", undefined]);
    write(file, Buffer.from("x"), pageBytes);
    expect(usedPages()).toBe(2);
    files.count(file, "opens", -1);
    expect(usedPages()).toBe(0);
  });

  it("is not taken by the first read of a real file", () => {
    const { files } = newDisk();
    files.fill(1);
    expect(files.contentsOf(files.find("/real/original", true).inode as FileInode).pages).toBe(2);
    expect(files.freePages).toBe(1);
  });

  it("matches the files that a power loss leaves", () => {
    const found = outcomes(({ files, a, create, write, usedPages }) => {
      files.provideFile("/a", "provided", Buffer.from("x"));
      files.rename([a, "provided", undefined]);
      const file = create("file");
      write(file, Buffer.alloc(4 * pageBytes, 1));
      files.change(file, (contents) => contents.truncate(pageBytes));
      const pages = (inode: FileInode): number =>
        Math.min(inode.contents.pages, Math.ceil(inode.contents.size / pageBytes));
      return () =>
        `${usedPages() - ([...a.entries.values()] as FileInode[]).reduce((sum, one) => sum + pages(one), 0)}`;
    });
    expect(found).toEqual(["0"]);
  });
});
