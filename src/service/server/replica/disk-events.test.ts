import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { expect, it, onTestFinished, vi } from "vitest";
import { storageError } from "../../host/files/node-files.ts";
import { diskEventText } from "./disk-events.ts";

it.each([
  ["no inodes", { files: 100, ffree: 0, bavail: 100 }, /^the disk has no free inodes\..*no inodes left/],
  ["no blocks", { files: 100, ffree: 50, bavail: 0 }, /^the disk is nearly full\..*no space left/],
  ["no count of inodes", { files: 0, ffree: 0, bavail: 1 }, /^the disk is nearly full\..*no space left/],
])("the line about a disk with %s names what is missing", (_name, numbers, text) => {
  const statfs = vi.spyOn(fs, "statfsSync").mockReturnValue(numbers as fs.StatsFs);
  syncBuiltinESMExports();
  onTestFinished(() => {
    statfs.mockRestore();
    syncBuiltinESMExports();
  });
  const cause = storageError("open", "FILE", { code: "ENOSPC" });
  expect(diskEventText({ kind: "space low", cause })).toMatch(text);
});
