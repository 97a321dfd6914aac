import type { RaftOptions } from "../../consensus/raft/index.ts";
import type { HostEvent, NodeHostOptions } from "../../host/index.ts";
import type { ReplicatedService } from "../../replication/index.ts";
import type { ReplicaConfiguration } from "../config/replica-configuration.ts";
import type { ClientLimits } from "../frontends/client-limits.ts";
import type { ReplicaEvent } from "./replica-event.ts";

/** A service of any types. */
// biome-ignore lint/suspicious/noExplicitAny: the service of any state machine.
export type AnyService = ReplicatedService<any, any, any, any, any>;

/** What a replica runs: the result of `replicate`, with any types. */
export type ServedService = Pick<AnyService, "machine" | "options"> & {
  /** @internal A feature without which a replica would compute another state from the same log. */
  readonly neededFeature?: string;
  /** @internal The state machine is compiled as in the simulator, and the log is known to replay with it as before. */
  readonly hasOneCompiler?: boolean;
};

/** Options of a replica, in addition to its configuration file. */
export interface ReplicaServerOptions {
  readonly configuration: ReplicaConfiguration;
  readonly service: ServedService;
  readonly raft?: Omit<RaftOptions<unknown>, "voters" | "learners">;
  readonly clientLimits?: Partial<ClientLimits>;
  readonly storage?: NodeHostOptions["storage"];
  /**
   * Founds a new cluster while voters are missing. Each of those may join once, with a new data directory. Use it on
   * one replica, once, and only if the cluster never stored anything: an unreachable survivor would lose its data.
   */
  readonly founds?: boolean;
  /** The command that restarts this replica, for operators. */
  readonly start?: string;
  /** Receives events for operators. */
  readonly onEvent?: (event: HostEvent | ReplicaEvent) => void;
  /** The replica has stopped because of an error. */
  readonly onFailure: (error: Error) => void;
  /** Called when a module takes one of the rare paths that it declares. */
  readonly onMark?: (module: string, name: string) => void;
  /** Stops the replica, also during its start. */
  readonly signal?: AbortSignal;
}

/** Options of `serve`, with the configuration or its file. */
export interface ServeOptions extends Omit<Partial<ReplicaServerOptions>, "configuration" | "service"> {
  readonly config: string | ReplicaConfiguration;
}
