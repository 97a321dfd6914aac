import type { Consistency } from "../../../../replication/index.ts";
import { anonymous, type Backend, probe } from "../backend/backend.ts";
import { LocalReads } from "../backend/local-reads.ts";
import { canceled, noLeader, removed, type Status, sourceChanged, statusOf } from "../statuses.ts";
import { alarmsOf } from "./alarms.ts";

/** Resolves to the reason of a failure, or to null. */
export type Check = () => Promise<string | null> | string | null;

type Checks = Readonly<Record<string, Check>>;

const stopping = "this replica is stopping";

/** The checks behind `/livez`, `/readyz`, `/health` and gRPC's health service. They need no user, and show no keys. */
export class Probes {
  /** Tries no read: a restarted replica serves none until there is a leader, and another restart would not help. */
  readonly livez: Checks = { process: () => null };
  readonly readyz: Checks = {
    data_corruption: () =>
      alarmsOf(this.#backend.replica.status).includes("CORRUPT") ? "alarm activated: CORRUPT" : null,
    serializable_read: () => this.#whyNoSerializableReads(),
    linearizable_read: () => this.#read("linearizable"),
    non_learner: () => {
      const { replica, options } = this.#backend;
      const isLearner = replica.status.configuration.learners.includes(options.configuration.member);
      return isLearner ? "not supported for learner" : null;
    },
    shutdown: () => (this.#isStopping ? stopping : null),
  };
  readonly #backend: Backend;
  readonly #stopActions: (() => void)[] = [];
  /** Concurrent probes share a read, since it outlives a probe whose client has left. */
  readonly #reading = new Map<Consistency, Promise<string | null>>();
  #isStopping = false;

  constructor(backend: Backend) {
    this.#backend = backend;
  }

  /**
   * Call this first in a planned stop. From then on gRPC's health service says NOT_SERVING, and `/readyz` and `/health`
   * fail, so that load balancers turn away. Liveness probes still pass.
   */
  announceStop(): void {
    this.#isStopping = true;
    for (const action of this.#stopActions.splice(0)) action();
  }

  onStop(action: () => void): void {
    this.#stopActions.push(action);
  }

  /**
   * The reason that `/health` gives; empty if the replica is healthy. The serializable form is a liveness probe, so it
   * passes before the replica has caught up. Otherwise a supervisor would keep restarting a replica without a majority.
   */
  async whyUnhealthy(excludedAlarms: readonly string[], isSerializable: boolean): Promise<string> {
    const { replica, options } = this.#backend;
    if (options.isRemoved()) return removed.message;
    const alarm = alarmsOf(replica.status).find((name) => !excludedAlarms.includes(name));
    if (alarm !== undefined) return `ALARM ${alarm}`;
    if (!isSerializable && this.#isStopping) return stopping;
    if (!isSerializable && !replica.hasLeader) return "RAFT NO LEADER";
    const failure = await this.#read(isSerializable ? "serializable" : "linearizable");
    return failure === null ? "" : `RANGE ERROR:${failure}`;
  }

  /** Reads the replica's own state, whether or not it has caught up. */
  async #read(consistency: Consistency): Promise<string | null> {
    const { replica, options } = this.#backend;
    if (options.isRemoved()) return removed.message;
    if (consistency === "linearizable" && !replica.hasLeader) return noLeader.message;
    // In a standstill, a liveness probe reads through the leader. A restart would not end the standstill.
    if (replica.standsStill) return consistency === "linearizable" ? sourceChanged.message : this.#readAsClient();
    if (!this.#reading.has(consistency)) this.#reading.set(consistency, this.#readOnce(consistency));
    return this.#reading.get(consistency)!;
  }

  async #readOnce(consistency: Consistency): Promise<string | null> {
    const reads = new LocalReads(this.#backend.options.handler, anonymous, () => undefined);
    const failure = await new Promise<Status | null>((resolve) =>
      reads.add({ query: probe, consistency, onPart: () => resolve(null), onFailure: resolve }),
    );
    reads.close(canceled);
    this.#reading.delete(consistency);
    return failure?.message ?? null;
  }

  #whyNoSerializableReads(): ReturnType<Check> {
    const { replica, options, hasCaughtUp } = this.#backend;
    if (options.isRemoved()) return removed.message;
    if (!hasCaughtUp && !replica.hasLeader) return "this replica has not caught up with a leader since its start";
    return this.#readAsClient();
  }

  #readAsClient(): Promise<string | null> {
    return this.#backend.query(probe, "serializable", { caller: anonymous }).then(
      () => null,
      (error: unknown) => statusOf(error).message,
    );
  }
}
