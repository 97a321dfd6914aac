import fs, { fstatSync, mkdtempSync, rmSync, statSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { nodeFiles } from "./node-files.ts";

describe("directory entries", () => {
  const { fsync } = fs;
  let synced: number[] = [];
  let directory = "";
  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), "quorate-files-"));
    synced = [];
    fs.fsync = ((file: number, done: fs.NoParamCallback) => {
      synced.push(fstatSync(file).ino);
      fsync(file, done);
    }) as typeof fsync;
    syncBuiltinESMExports();
  });
  afterEach(() => {
    fs.fsync = fsync;
    syncBuiltinESMExports();
    rmSync(directory, { recursive: true });
  });

  it("creating a folder syncs its parent directory", async () => {
    await nodeFiles.makeDirectory(join(directory, "state", "orders", "log"));
    const around = [join(directory, "state", "orders"), join(directory, "state"), directory];
    expect(synced).toEqual(around.map((folder) => statSync(folder).ino));
    synced = [];
    await nodeFiles.makeDirectory(join(directory, "state", "orders", "log"));
    expect(synced).toEqual([]);
  });

  it("removing a file syncs its directory, even if the file does not exist", async () => {
    await nodeFiles.remove(join(directory, "nothing"));
    expect(synced).toEqual([statSync(directory).ino]);
  });
});

it("an existing directory without write permission is refused, with the remedy", async () => {
  // The error is mocked, because tests in containers run as root, which ignores permissions.
  const access = vi.spyOn(fs.promises, "access").mockRejectedValue({ code: "EACCES", message: "permission denied" });
  syncBuiltinESMExports();
  try {
    await expect(nodeFiles.makeDirectory(tmpdir())).rejects.toThrow(/^cannot write to .*Give it to the user/);
    expect(access).toHaveBeenCalledWith(tmpdir(), fs.constants.W_OK);
  } finally {
    access.mockRestore();
    syncBuiltinESMExports();
  }
});

it("closing a log file twice does not close another file's descriptor", async () => {
  const directory = mkdtempSync(join(tmpdir(), "quorate-files-"));
  const first = await nodeFiles.open(join(directory, "first"));
  await first.close();
  // This file reuses the descriptors that were just freed.
  const second = await nodeFiles.open(join(directory, "second"));
  await first.close();
  expect(await second.size()).toBe(0);
  await second.close();
  rmSync(directory, { recursive: true });
});
