import type { TimerSource } from "../../host/timers/timer-source.ts";
import type { PbftStackFactory } from "../pbft/pbft-stack.ts";

/** Dependencies of a replica that code in this package can replace. */
export interface ReplicaOverrides {
  /** Drives the timers of the replica's modules. */
  readonly timers?: TimerSource;
  readonly pbftStack?: PbftStackFactory;
}

/** A symbol, so that the overrides are not among the public options. */
const overridesKey = Symbol("replica overrides");

/** Returns options for `serve` or `ReplicaServer.start` that carry the overrides. */
export const withOverrides = <Options extends object>(options: Options, overrides: ReplicaOverrides): Options => ({
  ...options,
  [overridesKey]: overrides,
});

export const overridesIn = (options: object): ReplicaOverrides =>
  (options as { readonly [overridesKey]?: ReplicaOverrides })[overridesKey] ?? {};
