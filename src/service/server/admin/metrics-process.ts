import { readdirSync, readFileSync } from "node:fs";
import { getHeapStatistics } from "node:v8";
import { descriptorLimit } from "../../host/descriptors.ts";
import { metric } from "./metric-format.ts";

/** A metric that is left out if the system can't provide its value. Only Linux has `/proc`. */
const optionalMetric = (name: string, help: string, read: () => number): string => {
  try {
    const value = read();
    return Number.isFinite(value) ? metric(name, help, value) : "";
  } catch {
    return "";
  }
};

/** Listing the directory takes one descriptor itself. */
const openDescriptors = (): number => readdirSync("/proc/self/fd").length - 1;

const virtualBytes = (): number =>
  1_024 * Number(/^VmSize:\s+(\d+) kB/m.exec(readFileSync("/proc/self/status", "latin1"))?.[1]);

/** Metrics with the standard names of Prometheus client libraries. */
export const processMetrics = (): string => {
  const heap = getHeapStatistics();
  const { user, system } = process.cpuUsage();
  const startSeconds = Math.round(performance.timeOrigin / 1_000);
  return (
    metric("nodejs_heap_size_used_bytes", "Used part of the JavaScript heap, including garbage.", heap.used_heap_size) +
    metric("nodejs_heap_size_limit_bytes", "Size of the heap at which the process aborts.", heap.heap_size_limit) +
    metric("nodejs_external_memory_bytes", "Memory of byte arrays, outside the heap.", heap.external_memory) +
    metric("process_cpu_seconds_total", "User and system CPU time of all threads.", (user + system) / 1e6) +
    metric("process_resident_memory_bytes", "Memory that the process occupies.", process.memoryUsage.rss()) +
    metric("process_start_time_seconds", "Unix time at which the process started.", startSeconds) +
    optionalMetric("process_virtual_memory_bytes", "Address space of the process.", virtualBytes) +
    optionalMetric("process_open_fds", "Open files and connections.", openDescriptors) +
    optionalMetric("process_max_fds", "Limit of open files and connections.", descriptorLimit)
  );
};
