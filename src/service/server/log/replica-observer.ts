import type { NodeId } from "../../../model/index.ts";
import type { HostEvent } from "../../host/index.ts";
import type { ReplicaStatus, Restore } from "../../replication/index.ts";
import { packageVersion } from "../../wire/package-version.ts";
import type { ReplicaConfiguration } from "../config/replica-configuration.ts";
import type { ReplicaEvent } from "../replica/replica-event.ts";
import { ClusterLog, tickMs } from "./cluster-log.ts";
import { RaftObserver } from "./raft-observer.ts";
import type { ReplicaLog } from "./replica-log.ts";
import { StateAlarm } from "./state-alarm.ts";
import { StoreLog } from "./store-log.ts";

interface ObservedReplica {
  readonly askStatus: () => void;
  readonly whyUnreached: (peer: NodeId) => string;
}

/** Turns what one incarnation of a replica sees into lines of its log. */
export class ReplicaObserver {
  readonly log: ReplicaLog;
  readonly raft: RaftObserver;
  readonly store: StoreLog;
  readonly #configuration: ReplicaConfiguration;
  readonly #cluster: ClusterLog;
  readonly #alarm: StateAlarm;
  readonly #askStatus: () => void;
  #timer: NodeJS.Timeout | undefined;
  #isStopped = false;

  constructor(configuration: ReplicaConfiguration, log: ReplicaLog, { askStatus, whyUnreached }: ObservedReplica) {
    this.log = log;
    this.#configuration = configuration;
    this.#askStatus = askStatus;
    this.#cluster = new ClusterLog(configuration.member, log, whyUnreached);
    this.#alarm = new StateAlarm(log, askStatus);
    this.raft = new RaftObserver(log.note, (view) => this.#isStopped || this.#cluster.onView(view));
    this.store = new StoreLog(log, (index) => this.raft.isCurrent(index));
  }

  get hasStarted(): boolean {
    return this.#timer !== undefined;
  }

  onStarting(restore: Restore | null): void {
    const { cluster, directory } = this.#configuration;
    const program = `quorate ${packageVersion}, Node ${process.versions.node}, process ${process.pid}`;
    this.log.recordRoutine(`starting: ${program}, cluster ${cluster}, data in ${directory}`);
    if (restore !== null)
      this.log.record(
        "info",
        `its data comes from a restore or recovery, which proposes the revision ${restore.floor}`,
      );
  }

  onStarted(incarnation: number): void {
    if (this.#isStopped) return;
    this.log.recordRoutine(`started: this is start number ${incarnation + 1} on its data directory`);
    this.#timer = setInterval(() => this.#tick(), tickMs).unref();
  }

  onEvent(event: HostEvent | ReplicaEvent): void {
    this.log.emit(event);
    if (!this.#isStopped) this.#cluster.onEvent(event);
  }

  onStatus(status: ReplicaStatus): void {
    if (this.#isStopped) return;
    if (this.#configuration.pbft !== undefined) this.#cluster.onView(status);
    this.#alarm.onStatus(status.stateFault);
    if (this.store.needsSize && status.stateSize) this.store.onSize(status.stateSize);
  }

  /** From now on, lost peers and leaders are only effects of this replica's own stop. */
  stop(): void {
    this.#isStopped = true;
    clearInterval(this.#timer);
    this.log.flush();
  }

  #tick(): void {
    // Both happen only with the key-value store, whose status is cheap.
    if (this.#configuration.pbft !== undefined || this.store.needsSize) this.#askStatus();
    this.#cluster.tick(this.#configuration.voters);
    this.#alarm.tick();
  }
}
