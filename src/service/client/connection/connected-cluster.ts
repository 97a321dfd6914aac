import type { NodeId } from "../../../model/index.ts";
import type { Address, SessionNews } from "../../host/index.ts";
import { isTooOld, tooOldText } from "../../host/transport/upgrade-window.ts";
import type { OperatorAnswer, ReplicaReport } from "../../wire/client-protocol.ts";
import type { ClusterFile } from "../../wire/cluster-file.ts";
import { ConfigurationError } from "../../wire/configuration-error.ts";
import { addressOf, addressText } from "../../wire/configuration-fields.ts";
import { notOfferedByPbft } from "../../wire/pbft/limits.ts";
import { ClientClosedError, OperatorError } from "../service-errors.ts";
import { type LeaderRequest, sendToLeader, type UnsentRequest } from "./leader-request.ts";
import type { Connector } from "./replica-link.ts";
import { ServerConnections } from "./server-connections.ts";

const statusMs = 3_000;
/** By default, the system waits 5 s for a dead name server, and does so again for each search domain. */
export const lookupMsMax: number = 20_000;
/** Once one replica has answered a status request, the client waits this long for the others. */
const othersMs = 1_000;
/** Interval between two requests for the member list. */
const refreshMs = 10_000;
/**
 * If replicas name a leader that is unreachable, the client waits this long before it asks for the leader's address. If
 * the leader has crashed, another replica leads by then. Asking at once would be costly: each status request makes a
 * replica hash its state, and all clients would send one at the same time.
 */
const missingMs = 2_000;
/**
 * How many reported addresses are kept for each replica, besides the address in the client's own file. The latest are
 * kept.
 */
const reportedMax = 3;

interface Pending {
  readonly member: NodeId;
  readonly resolve: (answer: OperatorAnswer | "lost") => void;
  readonly reject: (error: Error) => void;
}

/** Receives the events of the replicas. */
export interface ClusterListener {
  readonly onSession: (change: SessionNews) => void;
  readonly onMessage: (from: NodeId, message: unknown) => void;
}

/** A client's view of the cluster: its members, their addresses, and operator requests. */
export class ConnectedCluster {
  /** In ascending order. Updated in place when members change, since the client's modules read it too. */
  readonly members: NodeId[];
  readonly connections: ServerConnections;
  /** The addresses in the client's own file. */
  readonly #own: ReadonlyMap<NodeId, Address>;
  /** The addresses that replicas reported, the latest first. */
  readonly #reported = new Map<NodeId, readonly Address[]>();
  /** Log index of the latest known member list. */
  #membersAt = 0;
  readonly #refreshTimer: NodeJS.Timeout;
  #isRefreshing = false;
  /** The leader that cannot be reached, and since when. */
  #missing: { readonly leader: NodeId; readonly sinceMs: number } | null = null;
  readonly #pending = new Map<number, Pending>();
  #last = 0;
  /** The replicas whose latest report shows a release that is too old, although their greeting did not. */
  readonly #tooOld = new Set<NodeId>();
  /** If true, the client ignores what replicas report, and uses only the members and addresses in its own file. */
  readonly #isFixed: boolean;
  /** Set when the client is closed. */
  #closed: ClientClosedError | null = null;

  constructor({ members, consensus }: ClusterFile, connector: Connector, { onSession, onMessage }: ClusterListener) {
    // With PBFT, a replica may lie about the other members.
    this.#isFixed = consensus === "pbft";
    this.#own = new Map(members.map(({ id, client }) => [id, client]));
    this.members = [...this.#own.keys()].sort((one, other) => one - other);
    this.connections = new ServerConnections(this.#addresses(this.members), connector, {
      onSession: (change) => {
        onSession(change);
        if (change.kind === "opened") this.#refreshMembers(change.peer);
        else for (const { member, resolve } of this.#pending.values()) if (member === change.peer) resolve("lost");
      },
      onMessage: (from, message) => {
        onMessage(from, message);
        const { leader } = message as { readonly leader?: NodeId | null };
        if (typeof leader === "number") this.#leaderNamed(leader, from);
      },
      onOperatorAnswer: (_from, answer) => this.#pending.get(answer.id)?.resolve(answer),
    });
    this.#refreshTimer = setInterval(() => {
      const [member] = this.connections.open;
      if (member !== undefined) this.#refreshMembers(member);
      // No replica is reachable, so try all members ever known: a restore may have brought back members that were
      // removed.
      else this.#setMembers([...this.members, ...this.#own.keys(), ...this.#reported.keys()]);
    }, refreshMs).unref();
  }

  /** The status of each replica, by id; null if it is unreachable, or much slower than another one. */
  async status(): Promise<ReadonlyMap<NodeId, ReplicaReport | null>> {
    await this.#anyReplica();
    const reports = await this.#statusOf([...this.members]);
    // The responses may have added members.
    const others = this.members.filter((member) => !reports.has(member));
    if (others.length > 0) {
      await this.#anyReplica();
      for (const [member, report] of await this.#statusOf(others)) reports.set(member, report);
    }
    if (this.#tooOld.size > 0 && reports.values().every((report) => report === null)) throw this.#noReplicaError();
    return new Map(this.members.map((member) => [member, reports.get(member) ?? null]));
  }

  /** Sends a request to the leader, and retries while leadership changes. */
  async lead(request: LeaderRequest): Promise<void> {
    if (this.#isFixed) throw new ConfigurationError(`${notOfferedByPbft}.`);
    await sendToLeader(
      {
        status: () => this.status(),
        ask: (member, one, timeoutMs) => this.#ask(member, one, timeoutMs),
        isClosed: () => this.#closed !== null,
      },
      request,
    );
  }

  /** For each replica that is not connected or is too old: its address and the cause. */
  get failures(): ReadonlyMap<NodeId, string> {
    const failures = new Map(this.connections.failures);
    for (const [member, address] of this.connections.addresses)
      if (this.#tooOld.has(member) && this.connections.isOpen(member))
        failures.set(member, `${addressText(address)} (it ${tooOldText})`);
    return failures;
  }

  /** Names the replicas that could not be reached, for the message of an error that their absence may have caused. */
  get unreachable(): string {
    const { failures } = this;
    return failures.size === 0 ? "" : ` Unreachable: ${[...failures.values()].join(", ")}.`;
  }

  /** Rejects pending requests, then closes the connections. */
  async close(failure: Error | undefined): Promise<void> {
    this.#closed = new ClientClosedError("no", failure);
    clearInterval(this.#refreshTimer);
    for (const { reject } of this.#pending.values()) reject(new ClientClosedError("maybe", failure));
    this.#pending.clear();
    await this.connections.close();
  }

  async #statusOf(members: readonly NodeId[]): Promise<Map<NodeId, ReplicaReport | null>> {
    const reports = new Map<NodeId, ReplicaReport | null>(members.map((member) => [member, null]));
    const answered = members.map(async (member) => {
      const report = await this.#reportOf(member);
      reports.set(member, report);
      return report === null ? Promise.reject(new Error("no response")) : report;
    });
    const all = Promise.allSettled(answered);
    let late: NodeJS.Timeout | undefined;
    // Once one replica has answered, wait only `othersMs` for the rest, so that a paused replica can't hold up the
    // result.
    const enough = Promise.any(answered).then(
      () =>
        new Promise((resolve) => {
          late = setTimeout(resolve, othersMs);
        }),
      () => all,
    );
    await Promise.race([all, enough]);
    // The timer would keep the process alive.
    clearTimeout(late);
    return reports;
  }

  async #reportOf(member: NodeId): Promise<ReplicaReport | null> {
    const answer = await this.#ask(member, { kind: "status" }, statusMs).catch(() => "lost" as const);
    if (typeof answer === "string" || answer.kind !== "report") return null;
    if (isTooOld(answer.report.version)) {
      this.#tooOld.add(member);
      return null;
    }
    this.#tooOld.delete(member);
    this.#updateMembers(answer.report);
    return answer.report;
  }

  /** Asks a replica for the member list. Only one request is pending at a time. */
  #refreshMembers(member: NodeId): void {
    // A replica may accept a connection after the client was closed. A request would then keep the process alive.
    if (this.#isRefreshing || this.#isFixed || this.#closed !== null) return;
    this.#isRefreshing = true;
    void this.#reportOf(member).finally(() => {
      this.#isRefreshing = false;
    });
  }

  /**
   * Handles a replica's hint about who leads. If that leader is not connected, it may be a new member or have a new
   * address, so the member list is refreshed.
   */
  #leaderNamed(leader: NodeId, from: NodeId): void {
    if (this.connections.isOpen(leader)) return;
    const nowMs = performance.now();
    if (this.#missing?.leader !== leader) this.#missing = { leader, sinceMs: nowMs };
    if (this.members.includes(leader) && nowMs < this.#missing.sinceMs + missingMs) return;
    this.#missing = null;
    this.#refreshMembers(from);
  }

  /** Updates members and addresses from a status report. */
  #updateMembers({ applied, configuration, endpoints, role, leader }: ReplicaReport): void {
    if (this.#closed !== null || this.#isFixed || configuration.voters.length === 0) return;
    for (const { id, client } of endpoints) this.#addAddress(id, addressOf(client));
    // Adopt the member list if its index is not older, but also if it comes from the leader or names an unknown leader.
    // After a restore, the current list has a lower index than the list that this client knows.
    if (applied >= this.#membersAt || role === "leader" || (leader !== null && !this.members.includes(leader))) {
      this.#membersAt = applied;
      const { voters, votersOutgoing, learners } = configuration;
      this.#setMembers([...voters, ...votersOutgoing, ...learners]);
    } else this.#setMembers(this.members);
  }

  #setMembers(members: readonly NodeId[]): void {
    const reachable = [...new Set(members)].filter((id) => this.#own.has(id) || this.#reported.has(id));
    this.members.splice(0, this.members.length, ...reachable.sort((one, other) => one - other));
    this.connections.setMembers(this.#addresses(this.members));
  }

  #addAddress(id: NodeId, address: Address | undefined): void {
    if (address === undefined) return;
    const text = addressText(address);
    const others = (this.#reported.get(id) ?? []).filter((other) => addressText(other) !== text);
    this.#reported.set(id, [address, ...others].slice(0, reportedMax));
  }

  /** The client's own file comes first, since clients may not be able to use the addresses that replicas use. */
  #addresses(members: readonly NodeId[]): Map<NodeId, readonly Address[]> {
    return new Map(
      members.map((id) => {
        const own = this.#own.get(id);
        const reported = this.#reported.get(id) ?? [];
        if (own === undefined) return [id, reported];
        return [id, [own, ...reported.filter((address) => addressText(address) !== addressText(own))]];
      }),
    );
  }

  /** Waits until at least one replica can be reached. */
  async #anyReplica(): Promise<void> {
    const startMs = performance.now();
    let sinceMs = startMs;
    while (this.#closed === null && this.connections.open.length < this.members.length) {
      const nowMs = performance.now();
      const isAnyOpen = this.connections.open.length > 0;
      // The time counts from the end of the lookups, so that slow DNS doesn't hide a healthy cluster.
      if (!isAnyOpen && nowMs < startMs + lookupMsMax && this.connections.awaitsLookup) sinceMs = nowMs;
      // Running replicas connect at once. So once one replica is connected, wait only briefly for the others.
      if (nowMs > sinceMs + (isAnyOpen ? 300 : statusMs)) break;
      await new Promise((resolve) => setTimeout(resolve, 5));
    }
    if (this.#closed !== null) throw this.#closed;
    if (this.connections.open.length === 0) throw this.#noReplicaError();
  }

  #noReplicaError(): OperatorError {
    return new OperatorError("unreachable", `no replica can be reached.${this.unreachable}`);
  }

  #ask(member: NodeId, request: UnsentRequest, timeoutMs: number): Promise<OperatorAnswer | "unsent" | "lost"> {
    const id = ++this.#last;
    return new Promise<OperatorAnswer | "unsent" | "lost">((resolve, reject) => {
      if (!this.connections.send(member, { ...request, id })) return resolve("unsent");
      const late = setTimeout(
        () => reject(new OperatorError("timeout", `replica ${member} did not respond in time`, "maybe")),
        timeoutMs,
      );
      this.#pending.set(id, {
        member,
        resolve: (answer) => {
          clearTimeout(late);
          resolve(answer);
        },
        reject: (error) => {
          clearTimeout(late);
          reject(error);
        },
      });
    }).finally(() => this.#pending.delete(id));
  }
}
