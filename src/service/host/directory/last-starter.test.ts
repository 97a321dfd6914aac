import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { stack } from "../../../model/index.ts";
import { MemoryFiles } from "../files/memory-files.ts";
import { NodeHost } from "../node-host.ts";
import type { NodeHostOptions } from "../node-host-options.ts";
import { withRepair } from "../repair/repair-options.ts";
import { superblockNames } from "../repair/superblock-format.ts";
import { type LastStarter, lastStarterOf } from "./last-starter.ts";

const idle = { name: "idle", source: "a test", init: () => ({}), upon: {} };

// Only the lock is on the real disk.
const directory = mkdtempSync(join(tmpdir(), "quorate-starter-"));
afterAll(() => rmSync(directory, { recursive: true }));

/** Starts and stops a node. Returns the files as a crash would leave them before each write, and at the end. */
const start = async (files: MemoryFiles, starter: LastStarter): Promise<readonly MemoryFiles[]> => {
  const crashes: MemoryFiles[] = [];
  files.before = async () => void crashes.push(files.copy());
  const options: NodeHostOptions = {
    stack: stack(idle, {}),
    cluster: "test",
    self: 0,
    addresses: new Map([[0, { host: "127.0.0.1", port: 0 }]]),
    directory,
    security: { kind: "open" },
    storage: { files, segmentBytes: 1 << 16 },
    onIndication: () => undefined,
    onFailure: (error) => expect.fail(error.message),
  };
  const host = await NodeHost.start(withRepair(options, { hasOneCompiler: starter === "serve" }));
  await host.close();
  return [...crashes, files.copy()];
};

it.each<[LastStarter, LastStarter]>([
  ["none", "serve"],
  ["serve", "serve"],
  ["application", "serve"],
  ["serve", "application"],
  ["application", "application"],
])("a crash during a start leaves the last starter, %s, or the new one, %s", async (last, next) => {
  const files = new MemoryFiles();
  if (last !== "none") await start(files, last);
  const crashes = await start(files, next);
  const found = await Promise.all(crashes.map((crashed) => lastStarterOf(crashed, directory)));
  expect(found.filter((starter, at) => starter !== found[at - 1])).toEqual([...new Set([last, next])]);
  for (const crashed of crashes) {
    await start(crashed, "application");
    expect(await lastStarterOf(crashed, directory)).toBe("application");
  }
});

it.each<LastStarter>(["serve", "application"])("without a superblock, the log names the starter: %s", async (last) => {
  const files = new MemoryFiles();
  await start(files, last);
  for (const name of superblockNames) await files.remove(join(directory, name));
  expect(await lastStarterOf(files, directory)).toBe(last);
});
