// A copy of the registers that a watch keeps up to date.
import assert from "node:assert";
import { setTimeout as sleep } from "node:timers/promises";
import type { KeyValueClient } from "../../../src/entries/client.ts";
import { registerPrefix as prefix, textOf } from "./registers.ts";
import { eventually, strictly } from "./steps.ts";

type Versions = Map<string, number>;

const read = async (kv: KeyValueClient): Promise<{ readonly versions: Versions; readonly revision: number }> => {
  const { entries, revision } = await kv.range({ prefix }, { keysOnly: true });
  return { versions: new Map(entries.map(({ key, version }) => [textOf(key), version])), revision };
};

/** Starts to watch. The result waits until the watch has caught up. */
export const startMirror = (kv: KeyValueClient, onApplied: (value: string) => void): (() => Promise<void>) => {
  let versions: Versions = new Map();
  const follow = async (): Promise<void> => {
    const start = await read(kv);
    versions = start.versions;
    for await (const { key, entry } of kv.watch({ prefix }, { fromRevision: start.revision + 1 })) {
      const name = textOf(key);
      assert.equal(entry?.version, (versions.get(name) ?? 0) + 1, `a watch skips or repeats a change of ${name}`);
      versions.set(name, entry!.version);
      onApplied(textOf(entry!.value));
    }
  };
  // A compaction may overtake the watch, which then starts anew.
  void (async () => {
    for (; ; await sleep(1_000))
      await strictly(follow)().catch((error) => {
        if (error instanceof assert.AssertionError) throw error;
      });
  })();
  return () => eventually("a watch stays behind", async () => assert.deepEqual(versions, (await read(kv)).versions));
};
