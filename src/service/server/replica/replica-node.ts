import type { NodeId } from "../../../model/index.ts";
import type { Repair } from "../../consensus/raft/index.ts";
import { isWildcard } from "../../host/address.ts";
import { type HostObserver, withObserver } from "../../host/host-observer.ts";
import { type HostEvent, NodeHost } from "../../host/index.ts";
import { withRepair } from "../../host/repair/repair-options.ts";
import type { TimerSource } from "../../host/timers/timer-source.ts";
import { withTimerSource } from "../../host/timers/timer-source-option.ts";
import { featureNames } from "../../host/transport/features.ts";
import { type ClientUrls, isEtcdFeature } from "../../replication/client-urls.ts";
import type { MemberAddress, ReplicaStatus, Restore } from "../../replication/index.ts";
import type { ReplicaReport } from "../../wire/client-protocol.ts";
import { addressOf, addressText } from "../../wire/configuration-fields.ts";
import { packageVersion } from "../../wire/package-version.ts";
import { HostSeries } from "../admin/metrics-host.ts";
import { showsAccessControl } from "../requests/rights-gate.ts";
import { waitUntil } from "../wait-until.ts";
import { type MemberRegistry, membersIn } from "./member-registry.ts";
import { PeerLinks } from "./peer-links.ts";
import type { ConsensusOptions } from "./raft-stack.ts";
import type { Repairs } from "./repairs.ts";
import type { ReplicaEvent } from "./replica-event.ts";
import type { ReplicaServerOptions } from "./replica-options.ts";
import { absentReplica, type ReplicaPort, waitingReplica } from "./waiting-replica.ts";

/** Receives the indications that answer requests. */
export interface ReplicaListener {
  readonly onReply: ReplicaPort["indications"]["reply"];
  /** Called when a new status has arrived, which `report` uses from then on. */
  readonly onStatus: () => void;
  readonly onOperated: ReplicaPort["indications"]["operated"];
  readonly onBackup: NonNullable<ReplicaPort["indications"]["backedUp"]>;
}

export interface ReplicaNodeEvents extends ReplicaListener {
  readonly onEvent: (event: HostEvent | ReplicaEvent) => void;
  readonly onFailure: (error: Error) => void;
}

const prepareStopMsMax = 2_500;
/** A start can't repair damage from memory, so a stop waits this long for such a repair. */
const rewriteMsMax = 10_000;
/** Writes wait during a handover. If the successor lags, the election that follows the stop is faster. */
const handOverMsMax = 300;

/**
 * The stack of a replica on its host. Connects the two: the stack learns about disk space and the features of peers, and
 * the host learns the addresses that the log records.
 */
export class ReplicaNode {
  readonly series: HostSeries = new HostSeries();
  readonly #options: ReplicaServerOptions;
  readonly #members: MemberRegistry;
  readonly #repairs: Repairs;
  #host!: NodeHost<ReplicaPort>;
  #events!: ReplicaNodeEvents;
  /** The latest addresses from the log, until the matching configuration is known. */
  #newAddresses: ReadonlyMap<NodeId, MemberAddress> | null = null;
  /** The latest URLs from the log, until there is a leader. */
  #newUrls: ClientUrls | null = null;
  readonly #links: PeerLinks;
  #status: ReplicaStatus | null = null;
  #isSpaceLow = false;
  /** The host is replacing a damaged file, from a copy or from memory. */
  #isRewriting = false;
  /** The callers of `freeSpace` that wait. */
  readonly #freeing = new Set<() => void>();
  #isDetached = false;
  #firstStatus: { readonly resolve: () => void; readonly reject: (error: Error) => void } | null = null;
  #endPreparing: (() => void) | null = null;

  readonly #indications = {
    reply: (client, message) => this.#events.onReply(client, message),
    status: (status) => this.#onStatus(status),
    operated: (operation, refusal, leader) => this.#events.onOperated(operation, refusal, leader),
    backedUp: (id, step) => this.#events.onBackup(id, step),
    spaceFreed: () => {
      for (const resolve of this.#freeing) resolve();
    },
    stopPrepared: () => this.#endPreparing?.(),
    addresses: (addresses) => this.#onAddresses(addresses),
    clientUrls: (urls) => this.#onUrls(urls),
    diverged: (index, peer) => this.#events.onEvent({ kind: "diverged", index, peer }),
    repairing: (repair) => this.#onRepairing(repair),
    entriesLost: (peer) => this.#events.onEvent({ kind: "entries lost", peer }),
  } satisfies Partial<ReplicaPort["indications"]>;
  readonly #waiting: ReplicaPort["requests"];

  constructor(options: ReplicaServerOptions, members: MemberRegistry, repairs: Repairs) {
    this.#repairs = repairs;
    this.#options = options;
    this.#members = members;
    this.#links = new PeerLinks(options.configuration.member);
    this.#waiting = waitingReplica(options.configuration.voters, this.#indications);
  }

  /** Available once `start` has resolved. */
  get host(): NodeHost<ReplicaPort> {
    return this.#host;
  }

  /**
   * The requests of the stack, or a stand-in while the stack is not running. Clients may send messages while the stack
   * stops, and the disk reports events before it starts.
   */
  get requests(): ReplicaPort["requests"] {
    if (this.#isDetached || this.#host === undefined) return absentReplica;
    return this.#host.waitsFor === null ? this.#host.requests : this.#waiting;
  }

  get identity(): { readonly cluster: string; readonly member: NodeId } {
    const { cluster, member } = this.#options.configuration;
    return { cluster, member };
  }

  get isRunning(): boolean {
    return !this.#isDetached;
  }

  get acceptsOperations(): boolean {
    return this.#options.configuration.pbft === undefined;
  }

  /** Whether the state machine has access control, enabled or not. */
  get hasAccessControl(): boolean {
    return this.acceptsOperations && this.#options.service.machine.access !== undefined;
  }

  /** As far as this replica has applied the log. */
  get isAccessControlEnabled(): boolean {
    return this.hasAccessControl && showsAccessControl(this.status());
  }

  get hasTls(): boolean {
    return this.#options.configuration.security.kind === "tls";
  }

  /** Whether a replica has joined, and was not removed since. */
  isMember(id: NodeId): boolean {
    return this.#members.has(id);
  }

  get damageFound(): number {
    return this.#repairs.damageFound;
  }

  get lastStatus(): ReplicaStatus {
    return this.#status!;
  }

  get isSpaceLow(): boolean {
    return this.#isSpaceLow;
  }

  /** The member that reported this replica's removal; null if it is a member. */
  get removedBy(): NodeId | null {
    return this.#members.removedBy;
  }

  /** The client addresses of the members, without this replica's own if that only says where it listens. */
  get endpoints(): ReplicaReport["endpoints"] {
    return [...membersIn(this.#status!.configuration)].flatMap((id) => {
      const client = this.#members.clientOf(id);
      return client === undefined || isWildcard(addressOf(client)?.host ?? "") ? [] : [{ id, client }];
    });
  }

  /** The address of a member that is not connected, and the last error. */
  whyUnreached(peer: NodeId): string {
    return this.#links.whyUnreached(peer, this.#members.peers.addresses.get(peer), this.#host.refusals.get(peer));
  }

  /** @throws what `NodeHost.start` throws. */
  async start(consensus: ConsensusOptions, timers: TimerSource, events: ReplicaNodeEvents): Promise<void> {
    const { configuration, service, storage, onMark } = this.#options;
    const { cluster, member, directory, security } = configuration;
    const features = consensus.features ?? featureNames;
    const { series } = this;
    const observer: HostObserver = {
      onSync: (ms) => series.onSync(ms),
      onRoundTrip: (peer, ms) => series.onRoundTrip(peer, ms),
      onSendFailed: (peer) => series.onSendFailed(peer),
      onDialFailed: (peer, address, why) => this.#links.onDialFailed(peer, address, why),
    };
    this.#events = events;
    this.#host = await NodeHost.start({
      ...(storage === undefined ? {} : { storage }),
      ...withRepair(withObserver(withTimerSource(consensus, timers), observer), {
        ...this.#repairs.takeOptions(),
        isAlone: this.#options.raft?.isSurvivor === true || this.#members.isAlone,
        hasOneCompiler: service.hasOneCompiler === true,
        machine: service.machine.name,
        onRewriting: (isRewriting) => this.#onRewriting(isRewriting),
        onFailing: () => this.detach(),
        onLocked: (files) => this.#members.saveTo(files),
      }),
      featureOf: (value) => consensus.featureOf?.(value) ?? service.neededFeature,
      cluster,
      self: member,
      ...this.#members.peers,
      directory,
      security,
      // The conformance suite verifies that these modules never modify what they have sent. Answers of the state
      // machine are copied.
      copies: false,
      on: this.#indications,
      onBoot: (late) => this.#onBoot(late, features),
      onEvent: (event) => this.#onHostEvent(event),
      onFailure: (error) => {
        this.#endPreparing?.();
        this.#firstStatus?.reject(error);
        events.onFailure(error);
      },
      ...(onMark === undefined ? {} : { onMark }),
    });
    this.requests.learnFeatures(member, features);
  }

  /**
   * Declares the restore that the directory is marked with, if any, and waits for the first status. Like all output, that
   * status waits until the first writes are durable. Rejects if the host fails in the meantime.
   */
  async becomeReady(restore: Restore | null): Promise<void> {
    if (restore !== null) this.requests.operate(0, { kind: "restore", restore });
    if (this.#host.waitsFor !== null) return this.requests.askStatus();
    await new Promise<void>((resolve, reject) => {
      this.#firstStatus = { resolve, reject };
      // This throws if the host has failed already.
      this.#host.requests.askStatus();
    });
  }

  /**
   * The current status. While the disk is busy, it is the status as of the last durable write. After a stop, it is the
   * last known status.
   */
  status(): ReplicaStatus {
    this.requests.askStatus();
    return this.#status!;
  }

  repeatStatus(): void {
    this.#onStatus(this.#status!);
  }

  /** The last known status, with the state of the process. */
  report(): ReplicaReport {
    const { configuration, start = "" } = this.#options;
    const { waitsFor, refusals } = this.#host;
    return {
      ...this.#status!,
      spaceLow: this.#isSpaceLow,
      member: configuration.member,
      damageFound: this.damageFound,
      pid: process.pid,
      version: packageVersion,
      syncPendingMs: Math.round(this.#host.metrics().syncPendingMs),
      start,
      endpoints: this.endpoints,
      peers: [...this.#members.peers.addresses].map(([id, address]) => ({ id, peer: addressText(address) })),
      unlinked: [...refusals].map(([id, why]) => ({ id, why })),
      unreached: [...membersIn(this.#status!.configuration)]
        .filter((id) => id !== configuration.member && !this.#links.linked.has(id))
        .map((id) => ({ id, why: this.whyUnreached(id) })),
      ...(configuration.etcd && { servesEtcd: true }),
      ...(waitsFor === null ? {} : { waitsFor }),
    };
  }

  /**
   * Finishes a repair from memory, and takes a checkpoint if that shortens the next start. The waits are limited, since
   * a full or slow disk must not hold up the stop.
   */
  async prepareStop(): Promise<void> {
    if (this.#isRewriting && !this.#isSpaceLow)
      await waitUntil(() => !this.#isRewriting || this.#isDetached, rewriteMsMax);
    const { requests } = this;
    if (requests.prepareStop === undefined || this.#isSpaceLow) return;
    let late: NodeJS.Timeout | undefined;
    await new Promise<void>((resolve) => {
      late = setTimeout(resolve, prepareStopMsMax);
      this.#endPreparing = resolve;
      requests.prepareStop!();
    });
    clearTimeout(late);
  }

  /** If this replica leads, passes the leadership to the voter that has been connected longest. */
  async handOver(): Promise<void> {
    if (!this.acceptsOperations || !this.isRunning || this.#status === null) return;
    const { role, configuration } = this.status();
    const linked = [...this.#links.linked].filter((peer) => configuration.voters.includes(peer));
    if (role !== "leader" || 2 * linked.length <= configuration.voters.length) return;
    const to = linked[0]!;
    this.requests.operate(0, { kind: "transfer", to });
    const hasMoved = (): boolean => ![null, this.identity.member].includes(this.status().leader);
    await waitUntil(() => hasMoved() || !this.#links.linked.has(to), handOverMsMax);
  }

  /** Frees the disk space of deleted data now. Resolves when that is done, or after `waitMsMax` while it goes on. */
  async freeSpace(waitMsMax: number): Promise<void> {
    const { requests } = this;
    if (requests.freeSpace === undefined) return;
    await new Promise<void>((resolve) => {
      const end = (): void => {
        clearTimeout(late);
        this.#freeing.delete(end);
        resolve();
      };
      const late = setTimeout(end, waitMsMax).unref();
      this.#freeing.add(end);
      requests.freeSpace!();
    });
  }

  /** Ignores all further `requests`. */
  detach(): void {
    this.#isDetached = true;
  }

  /** Waits for pending writes, and unlocks the directory. */
  async close(): Promise<void> {
    await this.#members.saved();
    await this.#host.close();
  }

  #onHostEvent(event: HostEvent): void {
    if (event.kind === "removed") this.#members.onRemoved(event.peer);
    else if (event.kind === "session ended") this.#links.onEnded(event.peer);
    else if (event.kind === "space low" || event.kind === "space back") {
      this.#isSpaceLow = event.kind === "space low";
      this.requests.takeCommands(!this.#isSpaceLow);
    } else if (event.kind === "session opened") {
      const { peer, features } = event;
      this.#links.onOpened(peer);
      this.#members.onSessionOpened(peer);
      this.requests.learnFeatures(peer, features);
    }
    this.#events.onEvent(event);
  }

  #onRepairing(repair: Repair | null): void {
    if (repair !== null) this.#events.onEvent({ kind: "repairing", repair });
    this.requests.askStatus();
  }

  #onRewriting(isRewriting: boolean): void {
    this.#isRewriting = isRewriting;
    // The stack's next status may wait for the disk.
    if (isRewriting && this.#status !== null) this.#status = { repair: "rewrite", ...this.#status };
    // Ask outside the log's own work, since a request runs a step.
    setImmediate(() => this.requests.askStatus());
  }

  /** Reports the end of every kind of repair, once neither the host nor the stack has anything left to repair. */
  #reportRepaired({ repair }: ReplicaStatus): void {
    // A stack that has not started can't tell yet whether it has lost data.
    const isKnown = this.isRunning && this.#host?.waitsFor === null;
    if (this.#repairs.isUnfinished && isKnown && repair === undefined)
      this.#events.onEvent({ kind: "repairing", repair: null });
  }

  /**
   * Brings the stack up to date if it boots after `start`, which happens if the replica had to wait for the cluster to
   * be founded.
   */
  #onBoot(late: readonly NodeId[], own: readonly string[]): void {
    if (this.#host === undefined) return;
    this.requests.learnFeatures(this.#options.configuration.member, own);
    // Pass on the features that the voters announced while the stack was not running, since its stand-in has dropped
    // them. A `late` voter has no data yet, so it is assumed to start with this release's features.
    for (const peer of this.#options.configuration.voters) {
      const features = late.includes(peer) ? own.filter((name) => !isEtcdFeature(name)) : this.#host.featuresOf(peer);
      if (features.length > 0) this.requests.learnFeatures(peer, features);
    }
    this.requests.takeCommands(!this.#isSpaceLow);
    this.requests.askStatus();
  }

  #onStatus(ofStack: ReplicaStatus): void {
    const status: ReplicaStatus = this.#isRewriting ? { repair: "rewrite", ...ofStack } : ofStack;
    this.#status = status;
    this.#reportRepaired(status);
    this.#firstStatus?.resolve();
    this.#firstStatus = null;
    this.#updateMembers(status);
    if (status.leader !== null && status.repair !== "log") this.#members.learnVoters(status.configuration);
    this.#events.onStatus();
  }

  /**
   * A committed entry changed the addresses. They are applied together with the configuration, which the next status
   * contains.
   */
  #onAddresses(addresses: ReadonlyMap<NodeId, MemberAddress>): void {
    this.#newAddresses = addresses;
    this.requests.askStatus();
  }

  #onUrls(urls: ClientUrls): void {
    this.#newUrls = urls;
    this.requests.askStatus();
  }

  #updateMembers({ configuration, leader, repair }: ReplicaStatus): void {
    // While a replica fetches its log again, it passes through old configurations, in which current members appear to
    // be removed.
    if (repair === "log") return;
    if (leader !== null) this.#members.onLeader(leader);
    if (this.#newUrls !== null) this.#members.learnUrls(this.#newUrls, leader !== null);
    if (leader !== null) this.#newUrls = null;
    if (this.#newAddresses !== null) {
      this.#members.learn(this.#newAddresses, configuration, leader !== null);
      if (leader !== null) this.#newAddresses = null;
    } else if (!this.#members.readmit(configuration)) return;
    const { addresses, ...options } = this.#members.peers;
    this.#host.setAddresses(addresses, options);
  }
}
