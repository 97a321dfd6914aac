import type { NodeId } from "../../../model/index.ts";
import type { HostObserver } from "../../host/host-observer.ts";
import { heading, sample } from "./metric-format.ts";
import { Histogram, histogramMetric } from "./metric-histogram.ts";

interface PeerSeries {
  readonly roundTrips: Histogram;
  sendFailures: number;
}

/** The series of a replica's disk and peers. The caller names them, since quorate and etcd have different names. */
export class HostSeries implements Omit<HostObserver, "onDialFailed"> {
  readonly #syncs = new Histogram();
  readonly #peers = new Map<NodeId, PeerSeries>();

  onSync(ms: number): void {
    this.#syncs.record(ms);
  }

  onRoundTrip(peer: NodeId, ms: number): void {
    this.#seriesOf(peer).roundTrips.record(ms);
  }

  onSendFailed(peer: NodeId): void {
    this.#seriesOf(peer).sendFailures++;
  }

  syncMetric(name: string): string {
    return histogramMetric(name, "Time to write and sync a batch of the log.", [["", this.#syncs]]);
  }

  roundTripMetric(name: string, labelsOf: (peer: NodeId) => string): string {
    const series = Array.from(this.#peers, ([peer, { roundTrips }]) => [labelsOf(peer), roundTrips] as const);
    return histogramMetric(name, "Time until another replica answers a ping.", series);
  }

  sendFailureMetric(name: string, labelsOf: (peer: NodeId) => string): string {
    const samples = Array.from(this.#peers, ([peer, { sendFailures }]) => sample(name, labelsOf(peer), sendFailures));
    return heading(name, "Messages dropped because a replica was not connected.", "counter") + samples.join("");
  }

  #seriesOf(peer: NodeId): PeerSeries {
    return this.#peers.getOrInsertComputed(peer, () => ({ roundTrips: new Histogram(), sendFailures: 0 }));
  }
}
