import { figure, markdownTable } from "../support/measurement.ts";
import type { Served } from "./system.ts";
import type { Workload } from "./workload.ts";

/** One workload on one system. */
export interface Row extends Served {
  readonly system: string;
  readonly workload: Workload;
}

/** Returns two Markdown tables that compare quorate with etcd: throughput, and latency with CPU time. */
export const requestTables = (rows: readonly Row[], etcd: string): readonly string[] => {
  const pairs = rows
    .filter(({ system }) => system === "quorate")
    .map((ours) => ({
      name: `${ours.workload.operation}s, ${ours.workload.name}`,
      ours,
      theirs: rows.find(({ system, workload }) => system === "etcd" && workload === ours.workload),
    }));
  if (pairs.length === 0) return [];
  const alignment = ["---", "---:", "---:", "---:"];
  const cell = (value: number | undefined): string => (value === undefined ? "–" : figure(value));
  const rates = pairs.map(({ name, ours, theirs }) => [
    name,
    cell(ours.perSecond),
    cell(theirs?.perSecond),
    theirs === undefined ? "–" : `${(ours.perSecond / theirs.perSecond).toFixed(1)} ×`,
  ]);
  const costs = pairs.map(({ name, ours, theirs }) => [
    name,
    ...(["p50Ms", "p99Ms", "cpuUs"] as const).map((field) => `${cell(ours[field])} / ${cell(theirs?.[field])}`),
  ]);
  return [
    markdownTable([["calls per second", "quorate", etcd, "ratio"], alignment, ...rates]),
    markdownTable([
      ["quorate / etcd", "median, ms", "p99, ms", "CPU of all replicas per call, µs"],
      alignment,
      ...costs,
    ]),
  ];
};
