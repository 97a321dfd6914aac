import { oneAtATime, pageKeys, rangeKeys, type Shape, sharedClient, type Workload } from "../workload.ts";
import { figuresOf, medianRound, type Row } from "./row.ts";

const keys = 10_000;

const callRow = (operation: Workload["operation"], unit: string, shapeOf: (size: number) => Shape): Row => ({
  unit,
  size: 256,
  sizeMin: 1,
  async measure(system, { size, seconds, rounds }) {
    await system.fill({ kind: "keys", count: keys });
    const workload: Workload = { ...shapeOf(size), operation, keys, seconds };
    // Warm up the JIT compiler and the caches.
    await system.serve(workload);
    return figuresOf(`${operation}s`, await medianRound(system, workload, rounds));
  },
});

const separate = (size: number): Shape => ({ name: "separate clients", clients: size, outstanding: size });
const shared = (size: number): Shape => ({ ...sharedClient, outstanding: size });

export const separatePuts: Row = callRow("put", "clients", separate);
export const separateGets: Row = callRow("linearizable get", "clients", separate);
export const sharedPuts: Row = { ...callRow("put", "outstanding calls", shared), besideRelease: true };

const uncachedValueBytes = 1_000;
/** Fewer ranges than gets are outstanding, since each one reads `rangeKeys` values. */
const rangesOutstanding = 16;

/** Reads that are spread over all keys, so that a cache within the process rarely has the value. */
export const uncached: Row = {
  unit: "keys of 1,000 bytes",
  size: 1_000_000,
  sizeMin: 1_000,
  quotaBytes: (size) => 4 * size * uncachedValueBytes,
  async measure(system, { size, seconds, rounds }) {
    await system.fill({ kind: "keys", count: size, valueBytes: uncachedValueBytes });
    const gets: Workload = { ...sharedClient, operation: "linearizable get", keys: size, seconds };
    const ranges: Workload = { ...shared(rangesOutstanding), operation: "range", keys: size - rangeKeys, seconds };
    return [
      ...figuresOf("gets", await medianRound(system, gets, rounds)),
      ...figuresOf(`ranges of ${rangeKeys} keys`, await medianRound(system, ranges, rounds)),
    ];
  },
};

/** Pages of a long list, as a controller reads them: half of the keys have changed since the old revision. */
export const oldPage: Row = {
  unit: "keys",
  size: 100_000,
  sizeMin: 2 * pageKeys,
  async measure(system, { size, seconds, rounds }) {
    await system.fill({ kind: "keys", count: size });
    const revision = await system.revision();
    await system.fill({ kind: "keys", count: Math.floor(size / 2) });
    const pages: Workload = { ...oneAtATime, operation: "page", keys: size - pageKeys, seconds };
    // Warm up the JIT compiler, for both kinds of page.
    for (const workload of [pages, { ...pages, revision }]) await system.serve({ ...workload, seconds: seconds / 2 });
    const current = await medianRound(system, pages, rounds);
    const old = await medianRound(system, { ...pages, revision }, rounds);
    return [
      { what: `a current page of ${pageKeys} keys, median, ms`, value: current.p50Ms },
      { what: "a page at the old revision, median, ms", value: old.p50Ms },
      { what: "old page / current page", value: old.p50Ms / current.p50Ms },
    ];
  },
};
