import { createHash } from "node:crypto";
import Long from "long";
import type { NodeId } from "../../../../../model/index.ts";
import type { ReplicaStatus } from "../../../../replication/index.ts";
import { showsStandstill } from "../../../../replication/replica/standstill.ts";
import { waitUntil } from "../../../wait-until.ts";
import type { Encodable } from "../schema/message-types.ts";

/** How long the replica's status is cached. */
const statusAgeMsMax = 50;
const leaderCheckMs = 250;
/**
 * How long this replica may be without a leader before calls that require one fail. It is longer than an election, so
 * that they survive an ordinary change of the leader.
 */
const leaderlessMsMax = 2_000;

const digestOf = (text: string): Long => Long.fromBytes([...createHash("sha256").update(text).digest()], true);

/**
 * This replica as the API presents it: its ids, the header of its responses, its leader, and the source of its reads.
 */
export class LocalReplica {
  /** The highest revision in any response so far. */
  revision = 0;
  readonly #cluster: string;
  readonly #member: NodeId;
  readonly #ask: () => ReplicaStatus;
  readonly #memberIdHigh: number;
  readonly #memberId: Long;
  readonly #leaderless = new Set<() => void>();
  readonly #sourceChecks = new Set<() => void>();
  #clusterId: Long;
  #status: ReplicaStatus | null = null;
  #askedAtMs = Number.NEGATIVE_INFINITY;
  #leaderCheck: NodeJS.Timeout | undefined;
  #checksWithoutLeader = 0;
  /** The latest wait for a leader, and the term in which it began. */
  #leaderWait: { readonly term: number; readonly done: Promise<void> } | null = null;

  constructor(cluster: string, member: NodeId, status: () => ReplicaStatus) {
    this.#cluster = cluster;
    this.#member = member;
    this.#ask = status;
    this.#clusterId = digestOf(cluster);
    // Never 0, which stands for no member.
    this.#memberIdHigh = this.#clusterId.high | 0x1000_0000;
    this.#memberId = this.memberIdOf(member);
  }

  /** The replica's status, at most `statusAgeMsMax` old. */
  get status(): ReplicaStatus {
    if (performance.now() - this.#askedAtMs > statusAgeMsMax) this.#refresh();
    return this.#status!;
  }

  get hasLeader(): boolean {
    if (this.status.leader === null) this.#refresh();
    return this.#status!.leader !== null;
  }

  /** Resolves when there is a leader, or none has come in time. Once a wait has failed, the next one needs a new term. */
  awaitLeader(): Promise<void> {
    const { term } = this.status;
    if (this.#leaderWait?.term !== term) {
      const done = waitUntil(() => this.hasLeader, leaderlessMsMax).then(() => {
        if (this.hasLeader) this.#leaderWait = null;
      });
      this.#leaderWait = { term, done };
    }
    return this.#leaderWait.done;
  }

  /** The id of a member in etcd's API. The lower 32 bits are the member's id in quorate. */
  memberIdOf(member: NodeId): Long {
    return new Long(member, this.#memberIdHigh, true);
  }

  header(revision: number): Encodable<"ResponseHeader"> {
    const { term } = this.status;
    if (revision > this.revision) this.revision = revision;
    return { cluster_id: this.#clusterId, member_id: this.#memberId, revision, raft_term: term };
  }

  /** The store's revision at this replica, for a response that has read nothing from the store. */
  currentRevision(): number {
    this.#refresh();
    return Math.max(this.revision, this.#status!.stateSize?.counts?.["revision"] ?? 0);
  }

  /**
   * Runs an action once this replica has had no leader for `leaderlessMsMax`. Returns a function that cancels the
   * action.
   */
  onLeaderless(action: () => void): () => void {
    return this.#watch(this.#leaderless, action);
  }

  get standsStill(): boolean {
    return showsStandstill(this.status);
  }

  /**
   * The replica whose state answers reads: this replica, or the leader while this replica is in a standstill. During a
   * standstill without a leader it is this replica, which then refuses the reads.
   */
  get source(): NodeId {
    return this.standsStill ? (this.status.leader ?? this.#member) : this.#member;
  }

  /**
   * Runs an action once the source `used` may be in a standstill, and a better source exists. Another replica is known
   * to be up to date only while it leads. Returns a function that cancels the action.
   */
  onDoubtfulSource(used: NodeId, action: () => void): () => void {
    return this.#watch(this.#sourceChecks, () => {
      const best = used === this.#member ? this.source : (this.status.leader ?? used);
      if (best !== used) action();
    });
  }

  #watch(actions: Set<() => void>, action: () => void): () => void {
    actions.add(action);
    this.#leaderCheck ??= setInterval(() => this.#checkLeader(), leaderCheckMs).unref();
    return () => {
      actions.delete(action);
      if (this.#leaderless.size === 0) this.#checksWithoutLeader = 0;
      if (this.#leaderless.size + this.#sourceChecks.size > 0) return;
      clearInterval(this.#leaderCheck);
      this.#leaderCheck = undefined;
    };
  }

  #refresh(): void {
    const status = this.#ask();
    // A new cluster with the same name starts with low terms again, which clients accept only under another cluster id.
    if (status.origin !== this.#status?.origin) this.#clusterId = digestOf(`${this.#cluster} ${status.origin}`);
    this.#status = status;
    this.#askedAtMs = performance.now();
  }

  #checkLeader(): void {
    const { hasLeader } = this;
    for (const check of this.#sourceChecks) check();
    this.#checksWithoutLeader = hasLeader || this.#leaderless.size === 0 ? 0 : this.#checksWithoutLeader + 1;
    if (this.#checksWithoutLeader * leaderCheckMs >= leaderlessMsMax) for (const action of this.#leaderless) action();
  }
}
