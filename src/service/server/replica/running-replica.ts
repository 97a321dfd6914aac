import type { NodeId } from "../../../model/index.ts";
import { type Address, nodeFiles } from "../../host/index.ts";
import { readingCopies } from "../../host/repair/found-superblock.ts";
import { systemTimers } from "../../host/timers/timer-source.ts";
import { renewalText } from "../../host/tls/renewal-text.ts";
import type { ReplicaStatus, Restore } from "../../replication/index.ts";
import type { AdminListener, AdminPages } from "../admin/admin-listener.ts";
import { type FrontEndMetrics, replicaPages } from "../admin/replica-pages.ts";
import type { ReplicaConfiguration } from "../config/replica-configuration.ts";
import { CertificateMonitor } from "../frontends/certificate-monitor.ts";
import { FrontEnds } from "../frontends/front-ends.ts";
import { handlerConnectors } from "../frontends/in-process/handler-connector.ts";
import { LeaderLink } from "../frontends/in-process/leader-link.ts";
import { type ClientSocketServer, openServer } from "../frontends/socket-server.ts";
import { ReplicaLog } from "../log/replica-log.ts";
import { ReplicaObserver } from "../log/replica-observer.ts";
import { RequestLog } from "../log/request-log.ts";
import { ClientTrust } from "../pbft/client-trust.ts";
import { pbftHostOptions } from "../pbft/replica-stack.ts";
import { RequestHandler } from "../requests/request-handler.ts";
import { MemberRegistry } from "./member-registry.ts";
import { memberUrlsOf } from "./member-urls.ts";
import { memoryLimits, quotaWarning } from "./quota-memory.ts";
import { raftHostOptions } from "./raft-stack.ts";
import type { Repairs } from "./repairs.ts";
import { ReplicaNode } from "./replica-node.ts";
import type { ReplicaServerOptions } from "./replica-options.ts";
import { overridesIn } from "./replica-overrides.ts";
import { readMarker } from "./restore-marker.ts";

const accessCheckMs = 2_000;

const memberRenewalText = ({ cluster, member, security }: ReplicaConfiguration): string =>
  security.kind === "tls" ? renewalText(security.certificateFile, { kind: "member", cluster, member }) : "";

/**
 * One incarnation of a replica: the stack that the simulator runs, on a real disk and real sockets, with a listener for
 * clients and one for operators.
 */
export class RunningReplica {
  readonly #options: ReplicaServerOptions;
  readonly #socketServer: ClientSocketServer;
  readonly #node: ReplicaNode;
  readonly #handler: RequestHandler;
  readonly #leader: LeaderLink;
  readonly #frontEnds: FrontEnds;
  readonly #pages: AdminPages;
  readonly #certificates: CertificateMonitor;
  readonly #log: ReplicaLog;
  readonly #observer: ReplicaObserver;
  /** Only with PBFT and TLS. */
  readonly #trust: ClientTrust | undefined;
  #clientsRefused = 0;
  #admin: AdminListener | null = null;
  #accessCheck: NodeJS.Timeout | undefined;
  #closing: Promise<void> | null = null;

  private constructor(
    options: ReplicaServerOptions,
    repairs: Repairs,
    members: MemberRegistry,
    socketServer: ClientSocketServer,
  ) {
    const { configuration, service, clientLimits } = options;
    const { authorities } = socketServer;
    this.#options = options;
    this.#socketServer = socketServer;
    this.#log = new ReplicaLog(options.onEvent);
    this.#observer = new ReplicaObserver(configuration, this.#log, {
      askStatus: () => this.#node.requests.askStatus(),
      whyUnreached: (peer) => this.#node.whyUnreached(peer),
    });
    const onMark = (module: string, name: string): void => {
      this.#observer.raft.onMark(name);
      options.onMark?.(module, name);
    };
    const onRefused = (error: Error, count = 1): void => {
      this.#clientsRefused += count;
      this.#log.emit({ kind: "client refused", error }, count);
    };
    this.#node = new ReplicaNode({ ...options, onMark }, members, repairs);
    if (configuration.pbft && authorities) this.#trust = new ClientTrust(configuration.cluster, authorities, onRefused);
    this.#leader = new LeaderLink({
      connectorFor: (caller) => connectorFor(caller),
      members: () => this.#frontEnds.members(),
      hasTls: this.#node.hasTls,
    });
    this.#handler = new RequestHandler(this.#node, this.#trust, this.#leader, new RequestLog(this.#log));
    const connectorFor = handlerConnectors(this.#handler, configuration);
    this.#pages = replicaPages(this.#node, () => this.#frontEndMetrics());
    this.#frontEnds = new FrontEnds(socketServer, {
      configuration,
      machineName: service.machine.name,
      handler: this.#handler,
      limits: clientLimits,
      endpoints: () => this.#node.endpoints,
      freeSpace: (waitMsMax) => this.#node.freeSpace(waitMsMax),
      isRemoved: () => this.#node.removedBy !== null,
      status: () => this.#node.status(),
      urlsOf: (id) => memberUrlsOf(id, configuration, members, this.#node.host.featuresOf(id)),
      metricsText: this.#pages.metrics,
      onRefused,
      onSilent: (text, address) => this.#log.noteFrom("connections", "info", text, address),
      onEvent: this.#log.emit,
    });
    this.#certificates = new CertificateMonitor(socketServer, () => memberRenewalText(configuration), this.#log.emit);
  }

  /** Locks the directory, reads the log, and starts to listen. @throws what `NodeHost.start` throws. */
  static async start(options: ReplicaServerOptions, repairs: Repairs): Promise<RunningReplica> {
    const { configuration, storage } = options;
    const { cluster, member, directory, security } = configuration;
    const files = await readingCopies(storage?.files ?? nodeFiles, directory);
    const restore = await readMarker(directory, files);
    const members = await MemberRegistry.open(member, directory, configuration.members, files);
    const replica = new RunningReplica(options, repairs, members, await openServer(security, cluster, member));
    await replica.#start(restore);
    return replica;
  }

  status(): ReplicaStatus {
    return this.#node.status();
  }

  get lastStatus(): ReplicaStatus {
    return this.#node.lastStatus;
  }

  get waitsFor(): readonly NodeId[] | null {
    return this.#node.host.waitsFor;
  }

  get peerAddress(): Address {
    return this.#node.host.address;
  }

  clientAddress!: Address;

  async reloadCertificates(): Promise<void> {
    await this.#node.host.reloadCertificates();
    await this.#socketServer.reload();
    await this.#frontEnds.etcd?.listener.certificates.reload();
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #start(restore: Restore | null): Promise<void> {
    const { configuration, service, onFailure } = this.#options;
    const { timers = systemTimers, pbftStack } = overridesIn(this.#options);
    const { member, members, admin } = configuration;
    this.#observer.onStarting(restore);
    const consensus =
      configuration.pbft === undefined
        ? raftHostOptions(this.#options, (stored) => this.#handler.gate.onBoot(stored), this.#observer)
        : pbftHostOptions(configuration, service.machine, this.#trust, pbftStack);
    if (configuration.pbft === undefined) this.#compareQuota();
    await this.#frontEnds.load();
    await this.#node.start(consensus, timers, {
      ...this.#handler.replicaListener,
      onStatus: () => {
        this.#handler.replicaListener.onStatus();
        this.#observer.onStatus(this.#node.lastStatus);
      },
      onEvent: (event) => {
        this.#observer.onEvent(event);
        if (event.kind === "removed") {
          this.#frontEnds.etcd?.onRemoved();
          this.#handler.onRemoved();
        }
        if (event.kind !== "certificates reloaded") return;
        this.#certificates.reload();
        this.#frontEnds.etcd?.onCertificatesChanged();
      },
      onFailure: (error) => {
        void this.#stopServing();
        onFailure(error);
      },
    });
    try {
      await this.#node.becomeReady(restore);
      this.#handler.start();
      this.clientAddress = await this.#frontEnds.listen(members.find(({ id }) => id === member)!.client);
      if (admin !== undefined) this.#admin = await this.#openAdmin(admin);
    } catch (error) {
      await this.close();
      throw error;
    }
    this.#observer.onStarted(this.#node.host.incarnation);
    const { removedBy } = this.#node;
    if (removedBy !== null) this.#observer.onEvent({ kind: "removed", peer: removedBy });
    this.#certificates.start();
    if (this.#node.hasAccessControl && !this.#node.hasTls) this.#warnOfAccessControl();
  }

  /** Checks repeatedly: the entry or snapshot that enables access control may be applied long after the start. */
  #warnOfAccessControl(): void {
    if (this.#node.isAccessControlEnabled) this.#log.emit({ kind: "access control without tls" });
    else this.#accessCheck = setTimeout(() => this.#warnOfAccessControl(), accessCheckMs).unref();
  }

  /**
   * Warns if the quota exceeds the memory. This runs before the log is read, since reading it may exhaust the memory.
   */
  #compareQuota(): void {
    const { name, setting: quotaBytes } = this.#options.service.machine;
    if (name !== "key-value store" || quotaBytes === undefined) return;
    const message = quotaWarning(quotaBytes, memoryLimits());
    if (message !== null) this.#log.emit({ kind: "quota exceeds memory", message });
  }

  #frontEndMetrics(): FrontEndMetrics {
    const { etcd } = this.#frontEnds;
    const expiries = [this.#socketServer, etcd?.listener.certificates].flatMap((one) => one?.expiresAtMs() ?? []);
    return {
      ...this.#handler.counts,
      ...etcd?.metrics,
      // PBFT has other messages, which are not counted.
      requests: this.#options.configuration.pbft === undefined ? this.#handler.metrics.text() : "",
      clientsRefused: this.#clientsRefused,
      certificateExpiresAtMs: expiries.length === 0 ? null : Math.min(...expiries),
    };
  }

  async #openAdmin(address: Address): Promise<AdminListener> {
    // Loaded on demand: Node's HTTP server accounts for a tenth of the import time of `quorate/node`.
    const { AdminListener } = await import("../admin/admin-listener.ts");
    const pages = { ...this.#pages, probeAt: (path: string) => this.#frontEnds.etcd?.probeAt(path) };
    return AdminListener.open(address, pages, this.#options.configuration.adminNames);
  }

  async #close(): Promise<void> {
    const isPlanned = this.#node.isRunning && this.#observer.hasStarted;
    if (isPlanned) this.#log.recordRoutine("stopping, as requested");
    const drained = this.#node.isRunning ? this.#frontEnds.drain() : null;
    await Promise.all([this.#node.prepareStop(), drained?.then(() => this.#node.handOver())]);
    await this.#stopServing();
    await this.#node.close();
    this.#log.flush();
    if (isPlanned) this.#log.record("info", "stopped");
  }

  async #stopServing(): Promise<void> {
    this.#node.detach();
    this.#observer.stop();
    clearTimeout(this.#accessCheck);
    this.#handler.gate.stop();
    this.#leader.close();
    this.#certificates.stop();
    await Promise.allSettled([this.#frontEnds.close(), this.#admin?.close()]);
  }
}
