import type { NodeId } from "../model/index.ts";
import type { NodeHostOptions } from "./node-host-options.ts";

/** Receives the durations that a host measures, for the histograms of a server. */
export interface HostTimings {
  /** A batch was written and synced to the log. */
  onSync(ms: number): void;
  /** A peer has answered a ping. */
  onRoundTrip(peer: NodeId, ms: number): void;
}

/** A symbol, so that the timings are not among the public options. */
const timingsKey = Symbol("timings");

export const withTimings = <Options extends object>(options: Options, timings: HostTimings): Options => ({
  ...options,
  [timingsKey]: timings,
});

export const timingsOf = (options: NodeHostOptions): HostTimings | undefined =>
  (options as { readonly [timingsKey]?: HostTimings })[timingsKey];
