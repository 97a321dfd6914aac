import type { Served, System } from "../system.ts";
import type { Workload } from "../workload.ts";

/** One measured number of one system. */
export interface Figure {
  readonly what: string;
  readonly value: number;
}

/** How much to measure. */
export interface Effort {
  readonly size: number;
  readonly seconds: number;
  readonly rounds: number;
}

/** A measurement that runs on a new cluster of each system. It returns the same figures for all of them. */
export interface Row {
  /** What the size counts. */
  readonly unit: string;
  readonly size: number;
  readonly sizeMin: number;
  /** Whether the last release is measured too. */
  readonly besideRelease?: boolean;
  /** The quota, if the default one is too small. */
  readonly quotaBytes?: (size: number) => number;
  readonly measure: (system: System, effort: Effort) => Promise<readonly Figure[]>;
}

/** Runs several rounds and returns the one with the median rate. Each round continues where the last one stopped. */
export const medianRound = async (system: System, workload: Workload, rounds: number): Promise<Served> => {
  const results: Served[] = [];
  for (let round = 0, firstCall = 0; round < rounds; round++) {
    const served = await system.serve({ ...workload, firstCall });
    if (served.failed > 0)
      throw new Error(`${served.failed} calls to ${system.name} failed: ${workload.operation}s, ${workload.name}`, {
        cause: served.failure,
      });
    firstCall += served.calls;
    results.push(served);
  }
  return results.sort((one, other) => one.perSecond - other.perSecond)[rounds >>> 1]!;
};

export const figuresOf = (calls: string, served: Served): readonly Figure[] => [
  { what: `${calls} per second`, value: served.perSecond },
  { what: `${calls}, median, ms`, value: served.p50Ms },
  { what: `${calls}, p99, ms`, value: served.p99Ms },
  { what: `${calls}, CPU of all replicas per call, µs`, value: served.cpuUs },
  { what: `${calls}, CPU of the clients per call, µs`, value: served.clientCpuUs },
];
