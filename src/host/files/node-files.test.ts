import fs, { fstatSync, mkdtempSync, rmSync, statSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { nodeFiles } from "./node-files.ts";

describe("the names of files on this computer", () => {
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

  it("are durable for every folder that is made, in the one around it", async () => {
    await nodeFiles.makeDirectory(join(directory, "state", "orders", "log"));
    const around = [join(directory, "state", "orders"), join(directory, "state"), directory];
    expect(synced).toEqual(around.map((folder) => statSync(folder).ino));
    synced = [];
    await nodeFiles.makeDirectory(join(directory, "state", "orders", "log"));
    expect(synced).toEqual([]);
  });

  it("are made durable by a removal, also of a file that does not exist", async () => {
    await nodeFiles.remove(join(directory, "nothing"));
    expect(synced).toEqual([statSync(directory).ino]);
  });
});

it("an existing directory without write permission is refused, with the remedy", async () => {
  // Permissions do not bind root, which runs the tests in containers.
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

it("a log file that is closed twice closes no other file", async () => {
  const directory = mkdtempSync(join(tmpdir(), "quorate-files-"));
  const first = await nodeFiles.open(join(directory, "first"));
  await first.close();
  // It gets the descriptors that have just become free.
  const second = await nodeFiles.open(join(directory, "second"));
  await first.close();
  expect(await second.size()).toBe(0);
  await second.close();
  rmSync(directory, { recursive: true });
});
