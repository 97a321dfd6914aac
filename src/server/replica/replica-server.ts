import type { Socket } from "node:net";
import { isClientMessage } from "../../consensus/pbft/index.ts";
import type { RaftOptions } from "../../consensus/raft/index.ts";
import { onAbort } from "../../host/abort-actions.ts";
import { type Address, type HostEvent, NodeHost, type NodeHostOptions } from "../../host/index.ts";
import { RateLimiter } from "../../host/rate-limiter.ts";
import { renewalText } from "../../host/tls/renewal-text.ts";
import { featureNames } from "../../host/transport/features.ts";
import { refusalsPerSecondMax } from "../../host/transport/refusal-log.ts";
import type { Bound, NodeId } from "../../model/index.ts";
import type {
  MemberAddress,
  OperationRefusal,
  ReplicaStatus,
  ReplicatedService,
  ToReplica,
} from "../../replication/index.ts";
import type { OperatorRequest, ReplicaReport } from "../../wire/client-protocol.ts";
import { addressOf } from "../../wire/configuration-fields.ts";
import { packageVersion } from "../../wire/package-version.ts";
import { notOfferedByPbft, pbftMessageBytesMax } from "../../wire/pbft/limits.ts";
import type { AdminListener } from "../admin/admin-listener.ts";
import { metricsText } from "../admin/metrics.ts";
import { checkReplicaServer } from "../config/check-options.ts";
import type { ReplicaConfiguration } from "../config/replica-configuration.ts";
import type { HttpGateway } from "../frontends/http/http-gateway.ts";
import { type ClientLimits, ClientListener } from "../frontends/native/client-listener.ts";
import { type ClientSocketServer, openServer } from "../frontends/socket-server.ts";
import { ClientTrust } from "../pbft/client-trust.ts";
import type { PbftBuild } from "../pbft/lying-build.ts";
import { pbftHostOptions } from "../pbft/replica-stack.ts";
import { MemberRegistry } from "./member-registry.ts";
import { actionOf } from "./operator-action.ts";
import { raftHostOptions } from "./raft-stack.ts";
import type { ReplicaEvent } from "./replica-event.ts";
import { type DirectoryMarks, readMarks } from "./restore-marker.ts";
import { absentReplica, type ReplicaPort, waitingReplica, waitingText } from "./waiting-replica.ts";

/** A service of any types. */
// biome-ignore lint/suspicious/noExplicitAny: the service of any state machine.
export type AnyService = ReplicatedService<any, any, any, any, any>;

/** What a replica runs: the result of `replicate`, with any types. */
export type ServedService = Pick<AnyService, "machine" | "options">;

/** Options of a replica, in addition to its configuration file. */
export interface ReplicaServerOptions {
  readonly configuration: ReplicaConfiguration;
  readonly service: ServedService;
  readonly raft?: Omit<RaftOptions<unknown>, "voters" | "learners">;
  /** A replica that lies to the others or to clients; for tests. */
  readonly pbft?: PbftBuild;
  readonly clientLimits?: Partial<ClientLimits>;
  readonly storage?: NodeHostOptions["storage"];
  /** While this returns true, timers of modules do not fire; for tests that pause a replica. */
  readonly holdsTimers?: (() => boolean) | undefined;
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
  /** A module took a rare path that it declares. */
  readonly onMark?: (module: string, name: string) => void;
  /** Stops the replica, also during its start. */
  readonly signal?: AbortSignal;
}

export type { ReplicaEvent };

const dayMs = 24 * 60 * 60 * 1_000;
/** Delay before certificate files are read again if they did not belong together. */
const certificateRetryMs = 5_000;

/** An operator gets the last known status if a new one is not available within this time because of the disk. */
const statusMsMax = 500;
/** A replica whose disk takes longer for a write is not ready. */
const diskMsMax = 3_000;

/**
 * One replica of a service: the stack that the simulator runs, on a real disk and real sockets, with a listener for
 * clients and one for operators.
 */
export class ReplicaServer implements AsyncDisposable {
  readonly #options: ReplicaServerOptions;
  #host!: NodeHost<ReplicaPort>;
  #clients!: ClientListener;
  #clientServer!: ClientSocketServer;
  /** Only with PBFT and TLS. */
  #trust: ClientTrust | undefined;
  #gateway: Promise<HttpGateway> | null = null;
  #admin: AdminListener | null = null;
  /** The addresses of the members. */
  #book!: MemberRegistry;
  /** The latest addresses from the log, until the matching configuration is known. */
  #newAddresses: ReadonlyMap<NodeId, MemberAddress> | null = null;
  #isSpaceLow = false;
  #clientMessages = 0;
  #clientsRefused = 0;
  readonly #refusalLimit = new RateLimiter(refusalsPerSecondMax);
  #status: ReplicaStatus | null = null;
  readonly #statusRequests: { readonly client: number; readonly id: number }[] = [];
  readonly #operations = new Map<number, { readonly client: number; readonly id: number }>();
  #lastOperation = 0;
  #closing: Promise<void> | null = null;
  #hasFailed = false;
  #daily: NodeJS.Timeout | null = null;
  #ignoreSignal: () => void = () => undefined;
  #onFirstStatus: () => void = () => undefined;
  #onFailedStart: (error: Error) => void = () => undefined;

  /** What the replica indicates. */
  readonly #handlers = {
    reply: (client, message) => this.#clients.send(client, message),
    status: (status) => this.#report(status),
    operated: (operation, refusal, leader) => this.#operated(operation, refusal, leader),
    addresses: (addresses) => this.#addressesChanged(addresses),
    diverged: (index, peer) => this.#options.onEvent?.({ kind: "diverged", index, peer }),
  } satisfies Partial<ReplicaPort["indications"]>;
  readonly #waiting: ReplicaPort["requests"];

  private constructor(options: ReplicaServerOptions) {
    this.#options = options;
    this.#waiting = waitingReplica(options.configuration.voters, this.#handlers);
  }

  /**
   * Starts a replica: locks its directory, reads its log, and starts to listen.
   *
   * @throws what `NodeHost.start` throws; the reason of `signal` if it is aborted.
   */
  static async start(options: ReplicaServerOptions): Promise<ReplicaServer> {
    checkReplicaServer(options);
    const { signal } = options;
    signal?.throwIfAborted();
    const server = new ReplicaServer(options);
    await server.#start();
    if (signal?.aborted === true) {
      await server.close();
      signal.throwIfAborted();
    }
    if (signal !== undefined) server.#ignoreSignal = onAbort(signal, () => void server.close());
    return server;
  }

  /** The current status. While the disk is busy, the status as of the last durable write. */
  status(): ReplicaStatus {
    if (this.#host.waitsFor === null) this.#host.requests.askStatus();
    else this.#replica.askStatus();
    return this.#status!;
  }

  /**
   * The voters that a replica with a new data directory waits for before the cluster is founded; null once it takes
   * part. Until then there is no leader, and requests of clients are refused.
   */
  get waitsFor(): readonly NodeId[] | null {
    return this.#host.waitsFor;
  }

  /** The address for the other replicas, with the actual port if port 0 was configured. */
  get peerAddress(): Address {
    return this.#host.address;
  }

  /** The address for clients. */
  clientAddress!: Address;

  /**
   * Reloads the certificate files, for members and for clients.
   *
   * @throws CertificateError.
   */
  async reloadCertificates(): Promise<void> {
    await this.#host.reloadCertificates();
    await this.#clientServer.reload();
  }

  /** Closes connections, waits for pending writes, and unlocks the directory. */
  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  /** Same as `close`. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  async #close(): Promise<void> {
    this.#ignoreSignal();
    if (this.#daily !== null) clearInterval(this.#daily);
    await this.#closeListeners();
    await this.#host.close();
    await this.#book.saved();
  }

  async #closeListeners(): Promise<void> {
    await Promise.allSettled([
      this.#gateway?.then((gateway) => gateway.close()),
      this.#clients.close(),
      this.#admin?.close(),
    ]);
  }

  #serveHttp(socket: Socket): void {
    if (this.#closing !== null || this.#hasFailed) return void socket.destroy();
    const { configuration, service } = this.#options;
    const members = () => [
      { id: configuration.member, client: this.clientAddress },
      ...this.#endpointsOf(this.#status!)
        .filter(({ id }) => id !== configuration.member)
        .flatMap(({ id, client: text }) => {
          const client = addressOf(text);
          return client === undefined ? [] : [{ id, client }];
        }),
    ];
    this.#gateway ??= import("../frontends/http/http-gateway.ts").then(
      (http) => new http.HttpGateway(configuration, service.machine.name, members),
    );
    this.#gateway.then(
      (gateway) => gateway.accept(socket),
      () => socket.destroy(),
    );
  }

  /** The files may just be changing. Then the old pair stays in use, and the new one is read a little later. */
  #reloadClientServer(): void {
    this.#clientServer.reload().catch((error: Error) => {
      if (this.#closing !== null || this.#hasFailed) return;
      this.#options.onEvent?.({ kind: "certificates refused", error });
      setTimeout(() => this.#closing === null && this.#reloadClientServer(), certificateRetryMs).unref();
    });
  }

  #warn(): void {
    const { cluster, member, security } = this.#options.configuration;
    const atMs = this.#clientServer.expiresAtMs();
    if (atMs === null || atMs - Date.now() >= 30 * dayMs || security.kind !== "tls") return;
    const remedy = renewalText(security.certificateFile, { kind: "member", cluster, member });
    this.#options.onEvent?.({ kind: "certificate expires", atMs, remedy });
  }

  async #start(): Promise<void> {
    const { configuration, onFailure } = this.#options;
    const { cluster, member, security, members } = configuration;
    const own = members.find(({ id }) => id === member)!;
    const marks = await readMarks(configuration.directory, this.#options.storage?.files);
    this.#book = await MemberRegistry.open(member, configuration.directory, members);
    this.#clientServer = await openServer(security, cluster, member);
    const { authorities } = this.#clientServer;
    if (configuration.pbft && authorities)
      this.#trust = new ClientTrust(cluster, authorities, (error) => this.#refused(error));
    this.#clients = new ClientListener(
      this.#clientServer,
      { cluster, member, messages: configuration.pbft && isClientMessage },
      {
        onWelcome: (client, socket) => this.#trust?.opened(client, socket),
        onMessage: (client, message) => this.#receive(client, message),
        onOperator: (client, request) => this.#operator(client, request),
        onHttp: (socket) => this.#serveHttp(socket),
        onLeft: (client) => {
          this.#trust?.closed(client);
          this.#replica.left(client);
        },
        onKeepsUp: (client, keepsUp) => this.#replica.keepsUp(client, keepsUp),
        onRefused: (error, count) => this.#refused(error, count),
      },
      // A request of PBFT has a proof beside the commands.
      configuration.pbft === undefined
        ? this.#options.clientLimits
        : { messageBytesMax: pbftMessageBytesMax, ...this.#options.clientLimits },
    );
    this.#host = await NodeHost.start({
      ...this.#hostOptions(marks),
      on: this.#handlers,
      onFailure: (error) => {
        this.#hasFailed = true;
        this.#onFailedStart(error);
        void this.#closeListeners();
        onFailure(error);
      },
    });
    try {
      if (marks.restore !== null) this.#replica.operate(0, { kind: "restore", restore: marks.restore });
      if (this.#host.waitsFor === null) await this.#firstStatus();
      else this.#replica.askStatus();
      this.clientAddress = await this.#clients.listen(own.client);
      if (configuration.admin !== undefined)
        this.#admin = await openAdmin(configuration.admin, this.#pages(), configuration.adminNames);
    } catch (error) {
      await this.close();
      throw error;
    }
    const { removedBy } = this.#book;
    if (removedBy !== null) this.#options.onEvent?.({ kind: "removed", peer: removedBy });
    this.#warn();
    this.#daily = setInterval(() => this.#warn(), dayMs).unref();
  }

  /** Like all output, the first status waits until the first writes are durable. */
  #firstStatus(): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#onFirstStatus = resolve;
      this.#onFailedStart = reject;
      this.#host.requests.askStatus();
    });
  }

  #hostOptions(marks: DirectoryMarks): Omit<NodeHostOptions<ReplicaPort>, "stack" | "on" | "onFailure"> & {
    readonly stack: Bound<ReplicaPort>;
  } {
    const { configuration, service, storage, onEvent, onMark, pbft, holdsTimers } = this.#options;
    const { cluster, member, directory, security } = configuration;
    return {
      ...(storage === undefined ? {} : { storage }),
      ...(configuration.pbft === undefined
        ? raftHostOptions(this.#options, marks)
        : pbftHostOptions(configuration, service.machine, pbft, this.#trust)),
      cluster,
      self: member,
      ...this.#book.peers,
      directory,
      security,
      holdsTimers,
      onBoot: (late) => this.#joined(late),
      // The conformance suite verifies that these modules never modify what they have sent. Answers of the state
      // machine are copied.
      copies: false,
      onEvent: (event) => {
        if (event.kind === "removed") this.#book.removedBy = event.peer;
        if (event.kind === "session opened") this.#book.removedBy = null;
        if (event.kind === "space low" || event.kind === "space back") {
          this.#isSpaceLow = event.kind === "space low";
          this.#replica.takeCommands(!this.#isSpaceLow);
        }
        if (event.kind === "session opened") this.#replica.learnFeatures(event.peer, event.features);
        onEvent?.(event);
        if (event.kind === "certificates reloaded") this.#reloadClientServer();
      },
      ...(onMark === undefined ? {} : { onMark }),
    };
  }

  #receive(client: number, message: ToReplica<unknown>): void {
    this.#clientMessages++;
    this.#trust?.received(client, message);
    this.#replica.receive(client, message);
  }

  #operator(client: number, request: OperatorRequest): void {
    if (request.kind === "status") {
      const asked = { client, id: request.id };
      this.#statusRequests.push(asked);
      // While the disk is full or stalled, the response waits for it. Then send the last known status.
      setTimeout(() => this.#statusRequests.includes(asked) && this.#report(this.#status!), statusMsMax).unref();
      return this.#replica.askStatus();
    }
    if (this.#options.configuration.pbft !== undefined)
      return this.#clients.send(client, { kind: "failed", id: request.id, why: notOfferedByPbft, leader: null });
    const operation = ++this.#lastOperation;
    this.#operations.set(operation, { client, id: request.id });
    this.#replica.operate(operation, actionOf(request));
  }

  /** The cluster was founded after the start of this replica. */
  #joined(late: readonly NodeId[]): void {
    if (this.#host === undefined) return;
    // The stand-in dropped what the voters announced meanwhile. A late one has no data, so it can run this release.
    for (const peer of this.#options.configuration.voters) {
      const features = late.includes(peer) ? featureNames : this.#host.featuresOf(peer);
      if (features.length > 0) this.#replica.learnFeatures(peer, features);
    }
    this.#replica.takeCommands(!this.#isSpaceLow);
    this.#replica.askStatus();
  }

  /** The replica, or a stand-in: clients may send messages while it stops, and the disk reports events before it starts. */
  get #replica(): ReplicaPort["requests"] {
    if (this.#closing !== null || this.#hasFailed || this.#host === undefined) return absentReplica;
    return this.#host.waitsFor === null ? this.#host.requests : this.#waiting;
  }

  #refused(error: Error, count = 1): void {
    this.#clientsRefused += count;
    // All refusals are counted, but not all are logged.
    if (this.#refusalLimit.allows()) this.#options.onEvent?.({ kind: "client refused", error });
  }

  #report(status: ReplicaStatus): void {
    this.#status = status;
    this.#onFirstStatus();
    this.#updateMembers(status);
    const { start = "" } = this.#options;
    const { member } = this.#options.configuration;
    const report = {
      ...status,
      spaceLow: this.#isSpaceLow,
      member,
      pid: process.pid,
      version: packageVersion,
      syncPendingMs: Math.round(this.#host.metrics().syncPendingMs),
      start,
      endpoints: this.#endpointsOf(status),
      unlinked: [...this.#host.refusals].map(([id, why]) => ({ id, why })),
      ...(this.waitsFor === null ? {} : { waitsFor: this.waitsFor }),
    };
    for (const { client, id } of this.#statusRequests.splice(0))
      this.#clients.send(client, { kind: "report", id, report });
  }

  /** The client addresses of the members. */
  #endpointsOf({ configuration }: ReplicaStatus): ReplicaReport["endpoints"] {
    const { voters, votersOutgoing, learners } = configuration;
    return [...new Set([...voters, ...votersOutgoing, ...learners])].flatMap((id) => {
      const client = this.#book.clientOf(id);
      return client === undefined ? [] : [{ id, client }];
    });
  }

  #operated(operation: number, refusal: OperationRefusal | null, leader: NodeId | null): void {
    const asked = this.#operations.get(operation);
    if (asked === undefined) return;
    this.#operations.delete(operation);
    const { client, id } = asked;
    this.#clients.send(client, refusal === null ? { kind: "done", id } : { kind: "failed", id, why: refusal, leader });
  }

  /**
   * A committed entry changed the addresses. They are applied together with the configuration, which the next status
   * contains.
   */
  #addressesChanged(addresses: ReadonlyMap<NodeId, MemberAddress>): void {
    this.#newAddresses = addresses;
    this.#replica.askStatus();
  }

  #updateMembers({ configuration, leader }: ReplicaStatus): void {
    if (this.#newAddresses !== null) {
      this.#book.learn(this.#newAddresses, configuration, leader !== null);
      if (leader !== null) this.#newAddresses = null;
    } else if (!this.#book.readmit(configuration)) return;
    const { addresses, ...options } = this.#book.peers;
    this.#host.setAddresses(addresses, options);
  }

  #whyNotReady(): string {
    if (this.#isDiskHanging()) return this.#isSpaceLow ? "the disk is full" : "the disk does not complete writes";
    const { waitsFor } = this.#host;
    if (waitsFor !== null) return waitingText(waitsFor);
    const { removedBy } = this.#book;
    return removedBy === null ? "" : `replica ${removedBy} reports that this replica was removed from the cluster`;
  }

  #isDiskHanging(): boolean {
    return this.#host.metrics().syncPendingMs > diskMsMax;
  }

  /** A leader with a stalled disk steps down, but its new status waits for that disk. It must not count as a leader. */
  #statusForMetrics(): ReplicaStatus {
    const status = this.status();
    return status.role === "leader" && this.#isDiskHanging() ? { ...status, role: "follower" } : status;
  }

  #pages(): Parameters<typeof AdminListener.open>[1] {
    return {
      ready: () => !this.#isDiskHanging() && this.status().leader !== null,
      whyNotReady: () => this.#whyNotReady(),
      warnings: () => (this.#isSpaceLow ? ["the disk is nearly full"] : []),
      metrics: () => {
        const expiresAtMs = this.#clientServer.expiresAtMs();
        return metricsText(
          this.#host.metrics(),
          {
            clients: this.#clients.clients,
            clientMessages: this.#clientMessages,
            clientsRefused: this.#clientsRefused,
            spaceLow: this.#isSpaceLow ? 1 : 0,
            ...(expiresAtMs === null ? {} : { certificateExpiresSeconds: Math.floor(expiresAtMs / 1_000) }),
          },
          this.#statusForMetrics(),
        );
      },
      resetMaxima: () => this.#host.resetMaxima(),
      trace: () => {
        const { header, events } = this.#host.trace();
        return [header, ...events].map((line) => `${JSON.stringify(line)}\n`).join("");
      },
    };
  }
}

/** Loaded on demand: Node's HTTP server accounts for a tenth of the import time of `quorate/node`. */
const openAdmin = async (...args: Parameters<typeof AdminListener.open>): Promise<AdminListener> =>
  (await import("../admin/admin-listener.ts")).AdminListener.open(...args);
