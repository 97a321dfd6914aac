import type { NodeId } from "../../../model/index.ts";
import type { RefusalReason } from "../errors.ts";
import type { HostObserver } from "../host-observer.ts";
import type { HostEvent, TransportLimits } from "../node-host-options.ts";
import type { Credentials } from "../tls/credentials.ts";
import type { DirectoryInfo } from "./directory-info.ts";
import type { Repeats } from "./repeat-summary.ts";
import type { Hello, Refusal } from "./wire.ts";

/** An event of the host, with the details that only a replica's log uses. */
export type TransportEvent = HostEvent & {
  readonly repeats?: Repeats;
  /** A session was ended because nothing had arrived for this long. */
  readonly silentMs?: number;
  /** A session was ended by a peer that stops as requested. */
  readonly isPlanned?: boolean;
  /** The other end of a refused connection, if it has connected to this node. */
  readonly address?: string;
};

/** Options of a `Transport`. */
export interface TransportOptions {
  readonly cluster: string;
  readonly self: NodeId;
  readonly directory: string;
  readonly incarnation: number;
  /** Channel names of this node's stack, by number. */
  readonly channels: readonly string[];
  /** The features that this node announces; by default all of this release. */
  readonly features?: readonly string[];
  /** The features that this node's data needs. A peer without them could not read what it receives. */
  readonly needed?: ReadonlySet<string>;
  readonly limits: TransportLimits;
  /** Null if peers connect without certificates. */
  readonly credentials: Credentials | null;
  readonly directories: DirectoryGate;
  /** Without it, this node answers pings but sends none. */
  readonly observer?: Omit<HostObserver, "onSync"> | undefined;
  readonly onMessage: (from: NodeId, channel: number, keys: readonly number[] | null, body: unknown) => void;
  readonly onSession: (kind: "opened" | "ended", peer: NodeId, session: number) => void;
  readonly onEvent: (event: TransportEvent) => void;
}

/** Decides by the data directories of both nodes whether a connection becomes a session. */
export interface DirectoryGate {
  /** The information about this node's directory, for each greeting. */
  readonly info: () => DirectoryInfo;
  /** Why a member is refused because of its directory; null if it is not. */
  readonly refusalOf: (hello: Hello) => Pick<Refusal, "reason" | "message"> | null;
  /** A session starts. */
  readonly sessionOpened: (hello: Hello) => void;
  /** A member refused this node. */
  readonly refusedBy: (peer: NodeId, reason: RefusalReason) => void;
}
