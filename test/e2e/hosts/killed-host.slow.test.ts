import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import type { KilledJournalOptions } from "../../support/killed-journal.ts";

const script = fileURLToPath(new URL("../../support/killed-journal.ts", import.meta.url));

interface Life {
  /** The number of values recovered at startup. Null if the process was killed before reporting it. */
  readonly found: number | null;
  readonly isWhole: boolean;
  readonly added: readonly number[];
  readonly wasTorn: boolean;
}

const live = async (orders: KilledJournalOptions): Promise<Life> => {
  const child = spawn(process.execPath, ["--import", "tsx", script, JSON.stringify(orders)], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  let text = "";
  child.stdout.on("data", (chunk: Buffer) => {
    text += chunk.toString("latin1");
  });
  const [, signal] = (await once(child, "close")) as [number | null, string | null];
  expect(signal).toBe("SIGKILL");
  const found = /^found (\d+) (.*)$/m.exec(text);
  return {
    found: found === null ? null : Number(found[1]),
    isWhole: found?.[2] === "whole",
    added: [...text.matchAll(/^added (\d+)$/gm)].map(([, value]) => Number(value)),
    wasTorn: text.includes("event torn tail cut"),
  };
};

describe("a host killed with SIGKILL, on a disk that loses unsynced writes", () => {
  let directory = "";
  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), "quorate-killed-"));
  });
  afterEach(() => rmSync(directory, { recursive: true }));

  it("recovers every acknowledged value in order, even after a torn write", async () => {
    let acknowledged = 0;
    let torn = 0;
    const lives = [
      // The segment is large enough for the whole run, so that the kill tears a batch and not a new segment header.
      { killAt: 4 * 30 + 2, segmentBytes: 67_108_864 },
      { killAt: 4 * 20 + 1, segmentBytes: 67_108_864 },
      { killAt: 4 * 25, segmentBytes: 262_144 },
      // With tiny segments, the log rotates and compacts constantly.
      { killAt: 4 * 80 + 3, segmentBytes: 4_096 },
    ];
    for (const { killAt, segmentBytes } of lives) {
      const life = await live({ directory, killAt, parts: 4, lies: false, segmentBytes });
      expect(life.isWhole).toBe(true);
      expect(life.found).toBeGreaterThanOrEqual(acknowledged);
      expect(life.added.length).toBeGreaterThan(50);
      acknowledged = Math.max(...life.added) + 1;
      if (life.wasTorn) torn++;
    }
    // The first two kills tear a batch. The third falls between two batches.
    expect(torn).toBeGreaterThanOrEqual(2);
  });

  it("loses acknowledged values if the disk lies about syncs, which shows that the test can fail", async () => {
    const orders = { directory, killAt: 4 * 20 + 2, parts: 4, lies: true, segmentBytes: 262_144 };
    const { added } = await live(orders);
    const { found } = await live(orders);
    expect(found).not.toBeNull();
    expect(found).toBeLessThan(Math.max(...added) + 1);
  });
});
