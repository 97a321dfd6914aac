import promises from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import { expect, it, onTestFinished, vi } from "vitest";
import { DiskFullError } from "../errors.ts";
import { nodeFiles } from "./node-files.ts";

it("a folder that a full disk has no room for is no failure of the disk, although Node reports ENOENT", async () => {
  const mkdir = vi
    .spyOn(promises, "mkdir")
    .mockRejectedValueOnce({ code: "ENOENT" })
    .mockRejectedValueOnce({ code: "ENOSPC" });
  syncBuiltinESMExports();
  onTestFinished(() => {
    mkdir.mockRestore();
    syncBuiltinESMExports();
  });
  await expect(nodeFiles.makeDirectory("reserve")).rejects.toBeInstanceOf(DiskFullError);
});
