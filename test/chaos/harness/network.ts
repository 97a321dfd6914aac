import type { CutKind } from "./cutting-proxy.ts";
import type { Routes } from "./routes.ts";

/** How partitions are implemented. */
export type NetworkKind = "proxies" | "namespaces";

/** The network between the replicas of a run. */
export interface Network {
  /** Adds a replica that listens for its peers on `port`. */
  readonly attach: (id: number, port: number) => Promise<void>;
  /** The address at which a replica listens. */
  readonly hostOf: (id: number) => string;
  /** The proxies through which a replica reaches the others. */
  readonly routesOf: (id: number) => Routes;
  /** The command prefix that starts a process in this replica's network. */
  readonly prefixOf: (id: number) => readonly string[];
  /** Partitions two replicas. `requests lost` blocks only what `one` sends, `replies lost` only what `other` sends. */
  readonly cut: (one: number, other: number, kind: CutKind) => Promise<void>;
  readonly heal: (one: number, other: number) => Promise<void>;
  readonly close: () => void;
}
