import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { type KeyValueClient, oldestRelease } from "#internals";

/** Opens a client of the previous release. Its errors are not instances of the current error classes. */
export const openReleased: typeof KeyValueClient.open = async (options) => {
  const build = fileURLToPath(new URL(`../../test/released/${oldestRelease}/build.tar.gz`, import.meta.url));
  const folder = mkdtempSync(join(tmpdir(), "quorate-released-"));
  try {
    execFileSync("tar", ["-xzf", build, "-C", folder]);
    symlinkSync(fileURLToPath(new URL("../../node_modules", import.meta.url)), join(folder, "node_modules"));
    const released = (await import(pathToFileURL(join(folder, "dist", "entries", "client.js")).href)) as {
      readonly KeyValueClient: typeof KeyValueClient;
    };
    return await released.KeyValueClient.open(options);
  } finally {
    rmSync(folder, { recursive: true });
  }
};
