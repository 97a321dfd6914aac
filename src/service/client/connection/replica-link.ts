import type { NodeId } from "../../../model/index.ts";
import type { Address } from "../../host/index.ts";

/** One connection of a client to a replica. Messages arrive in order, or the link ends. */
export interface ReplicaLink {
  /** Sends a copy of a message, at the latest at the end of this iteration of the event loop. */
  send(message: unknown): void;
  /** Sends buffered messages now. */
  flush(): void;
  /** Stops receiving until `resume`, which puts back-pressure on the replica. */
  pause(): void;
  resume(): void;
  /** Called every `livenessCheckMs`. Ends the link if the replica has been silent for too long. */
  checkLiveness(): void;
  /** Sends buffered messages, then ends the link. */
  close(): void;
  /** Ends the link immediately. */
  destroy(error?: Error): void;
}

/** The events of a link. None is emitted before the connector has resolved. */
export interface LinkEvents {
  /** The replica has accepted the link, and announced these features. */
  readonly onOpen: (features: readonly string[]) => void;
  /** An exception in this handler ends the link. */
  readonly onMessage: (message: unknown) => void;
  /** Called once, with an error unless one side closed the link normally. */
  readonly onEnd: (error: Error | null) => void;
}

export interface LinkTarget {
  readonly member: NodeId;
  readonly address: Address;
  /** Cancels the attempt to connect. */
  readonly signal: AbortSignal;
  readonly timeoutMs: number | undefined;
}

/** Opens a link to a replica. Rejects if the replica cannot be reached. */
export type Connector = (target: LinkTarget, events: LinkEvents) => Promise<ReplicaLink>;

/** A symbol, so that the connector is not among the public options. */
const connectorKey = Symbol("connector");

/** Returns options for a client that opens its links with `connector`, instead of dialing with its own credentials. */
export const withConnector = <Options extends object>(options: Options, connector: Connector): Options => ({
  ...options,
  [connectorKey]: connector,
});

export const connectorIn = (options: object): Connector | undefined =>
  (options as { readonly [connectorKey]?: Connector })[connectorKey];
