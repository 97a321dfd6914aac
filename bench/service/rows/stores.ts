import { median } from "../../support/processor-time.ts";
import { manyKeys } from "../many-keys.ts";
import { anonymousBytes } from "../processes.ts";
import type { System } from "../system.ts";
import { sharedClient, valueBytes, type Workload } from "../workload.ts";
import { medianRound, type Row } from "./row.ts";

const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value) / values.length;

export const memory: Row = {
  unit: "keys of 256 bytes",
  size: 1_000_000,
  sizeMin: 1,
  quotaBytes: (size) => 4 * size * valueBytes,
  async measure(system, { size }) {
    const { memoryMb } = await manyKeys(system, { kind: "keys", count: size });
    return [
      { what: "resident memory of a replica, MB", value: mean(memoryMb) },
      { what: "the same without mapped files, MB", value: mean(system.pids().map(anonymousBytes)) / 1e6 },
    ];
  },
};

const startValueBytes = 1_000;

export const start: Row = {
  unit: "keys of 1,000 bytes",
  size: 1_000_000,
  sizeMin: 1,
  quotaBytes: (size) => 4 * size * startValueBytes,
  async measure(system, { size, rounds }) {
    await system.fill({ kind: "keys", count: size, valueBytes: startValueBytes });
    const afterKillMs = await system.restartOne("SIGKILL");
    const tookMs: number[] = [];
    for (let round = 0; round < rounds; round++) tookMs.push(await system.restartOne("SIGTERM"));
    return [
      { what: "start of a follower after SIGKILL, ms", value: afterKillMs },
      { what: "start after SIGTERM, median, ms", value: median(tookMs) },
    ];
  },
};

const largeValueBytes = 8_000;
const sampleMs = 100;

/** Runs `work`, and samples the most memory that one replica uses in the meantime. Mapped files don't count. */
const withPeakMb = async <T>(system: System, work: () => Promise<T>): Promise<readonly [T, number]> => {
  let peak = 0;
  const sample = (): void => {
    peak = Math.max(peak, ...system.pids().map(anonymousBytes));
  };
  const timer = setInterval(sample, sampleMs);
  const result = await work().finally(() => clearInterval(timer));
  sample();
  return [result, peak / 1e6];
};

export const large: Row = {
  unit: "MB of values",
  size: 8_000,
  sizeMin: 1,
  quotaBytes: (size) => 3 * size * 1e6,
  async measure(system, { size, seconds, rounds }) {
    const keys = Math.ceil((size * 1e6) / largeValueBytes);
    const started = performance.now();
    const [, fillMb] = await withPeakMb(system, () =>
      system.fill({ kind: "keys", count: keys, valueBytes: largeValueBytes }),
    );
    const fillSeconds = (performance.now() - started) / 1_000;
    const gets: Workload = { ...sharedClient, operation: "linearizable get", keys, seconds };
    const [served, servingMb] = await withPeakMb(system, () => medianRound(system, gets, rounds));
    const [catchUpMs, catchUpMb] = await withPeakMb(system, () => system.addEmpty());
    return [
      { what: "written, MB per second", value: size / fillSeconds },
      { what: "gets per second", value: served.perSecond },
      { what: "catch-up of an empty follower, s", value: catchUpMs / 1_000 },
      { what: "peak memory of a replica while writing, MB", value: fillMb },
      { what: "peak memory while serving, MB", value: servingMb },
      { what: "peak memory during the catch-up, MB", value: catchUpMb },
    ];
  },
};
