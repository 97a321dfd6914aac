import type { NodeId } from "../../model/index.ts";
import type { Address } from "./address.ts";
import type { NodeHostOptions } from "./node-host-options.ts";

/** Receives what a host measures, for the metrics and the log of a server. */
export interface HostObserver {
  /** A batch was written and synced to the log. */
  onSync(ms: number): void;
  /** A peer has answered a ping. */
  onRoundTrip(peer: NodeId, ms: number): void;
  /** A message was dropped, because the peer is not connected. */
  onSendFailed(peer: NodeId): void;
  /** An attempt to connect to a peer has failed. There is no `why` if the handshake ended without an error. */
  onDialFailed(peer: NodeId, address: Address, why: string | undefined): void;
}

/** A symbol, so that the observer is not among the public options. */
const observerKey = Symbol("observer");

export const withObserver = <Options extends object>(options: Options, observer: HostObserver): Options => ({
  ...options,
  [observerKey]: observer,
});

export const observerOf = (options: NodeHostOptions): HostObserver | undefined =>
  (options as { readonly [observerKey]?: HostObserver })[observerKey];
