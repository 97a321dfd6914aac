import fs, { mkdtempSync, rmSync, statSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { pageCacheIdOf } from "./page-cache-id.ts";

it("the id of a page cache has the boot id and the directory's identity, and is null without a boot id", async () => {
  const directory = mkdtempSync(join(tmpdir(), "quorate-boot-"));
  const read = vi.spyOn(fs, "readFileSync");
  syncBuiltinESMExports();
  onTestFinished(() => {
    read.mockRestore();
    syncBuiltinESMExports();
    rmSync(directory, { recursive: true });
  });
  const idWith = (bootId: () => string): Promise<string | null> => {
    read.mockImplementationOnce(bootId);
    return pageCacheIdOf(directory);
  };
  const bootId = "0a1b2c3d-0000-4000-8000-0123456789ab";
  const { dev, ino, birthtimeNs } = statSync(directory, { bigint: true });
  expect(await idWith(() => `${bootId}\n`)).toBe(`${bootId} ${dev} ${ino} ${birthtimeNs}`);
  expect(read).toHaveBeenLastCalledWith("/proc/sys/kernel/random/boot_id", "latin1");
  expect(await idWith(() => "")).toBeNull();
  expect(
    await idWith(() => {
      throw new Error("ENOENT");
    }),
  ).toBeNull();
});
