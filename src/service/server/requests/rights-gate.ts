import { setTimeout as sleep } from "node:timers/promises";
import type { Consistency, ReplicaStatus } from "../../replication/index.ts";

const probePauseMs = 50;

/** What the disk of a replica held at its start. */
export interface StoredAccess {
  /** 0 without a snapshot. */
  readonly snapshotIndex: number;
  /** Whether the log after the snapshot has a command about users, roles or tokens. */
  readonly hasChanges: boolean;
}

export const showsAccessControl = ({ stateSize }: Pick<ReplicaStatus, "stateSize">): boolean =>
  stateSize?.counts?.["accessControl"] === 1;

/**
 * Prevents a restart from bringing back revoked rights. A replica restarts from its last snapshot, and applies its log
 * only as far as a leader confirms it. Until then, its state may grant rights that it refused before the restart. So if
 * its disk shows any use of access control, all its reads are linearizable until one has succeeded.
 */
export class RightsGate {
  readonly #lastStatus: () => ReplicaStatus;
  /** Null while the gate is open. */
  #stored: StoredAccess | null = null;
  #isStopped = false;

  constructor(lastStatus: () => ReplicaStatus) {
    this.#lastStatus = lastStatus;
  }

  /** Whether the local state may decide about rights. */
  get isOpen(): boolean {
    if (this.#stored?.hasChanges === false) {
      const status = this.#lastStatus();
      if (status.hashedAt >= this.#stored.snapshotIndex && !showsAccessControl(status)) this.#stored = null;
    }
    return this.#stored === null;
  }

  /** Whether access control may be enabled although the state does not show it. */
  get awaitsChanges(): boolean {
    return this.#stored?.hasChanges === true;
  }

  /** The consistency that a read gets. */
  consistencyFor(asked: Consistency): Consistency {
    return this.isOpen ? asked : "linearizable";
  }

  /** Must be called before the first request. */
  onBoot(stored: StoredAccess): void {
    if (stored.hasChanges || stored.snapshotIndex > 0) this.#stored = stored;
  }

  /**
   * Repeats a linearizable read until it succeeds, which opens the gate. It doesn't wait for a client's read, since the
   * majority may be gone by then.
   */
  async catchUp(read: () => Promise<boolean>): Promise<void> {
    while (!this.#isStopped && !this.isOpen)
      if (await read()) this.#stored = null;
      else await sleep(probePauseMs, undefined, { ref: false });
  }

  stop(): void {
    this.#isStopped = true;
  }
}
