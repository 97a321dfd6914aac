import type { HostTimings } from "../../host/host-timings.ts";
import type { NodeId } from "../../model/index.ts";
import { Histogram, histogramMetric } from "./metric-histogram.ts";

/** The histograms of a replica's disk and network. They are served under quorate's names and under etcd's. */
export class HostHistograms implements HostTimings {
  readonly #syncs = new Histogram();
  readonly #roundTrips = new Map<NodeId, Histogram>();

  onSync(ms: number): void {
    this.#syncs.record(ms);
  }

  onRoundTrip(peer: NodeId, ms: number): void {
    if (!this.#roundTrips.has(peer)) this.#roundTrips.set(peer, new Histogram());
    this.#roundTrips.get(peer)!.record(ms);
  }

  syncMetric(name: string): string {
    return histogramMetric(name, "Time to write and sync a batch of the log.", [["", this.#syncs]]);
  }

  roundTripMetric(name: string, labelsOf: (peer: NodeId) => string): string {
    const series = Array.from(this.#roundTrips, ([peer, histogram]) => [labelsOf(peer), histogram] as const);
    return histogramMetric(name, "Time until another replica answers a ping.", series);
  }
}
