import type { HostEvent } from "../../../../host/index.ts";
import type { PageMaker } from "../../../admin/admin-listener.ts";
import type { EtcdMetrics } from "../../../admin/metrics.ts";
import type { EtcdConfiguration } from "../../../config/etcd-configuration.ts";
import type { ReplicaEvent } from "../../../replica/replica-event.ts";
import { CertificateMonitor } from "../../certificate-monitor.ts";
import { EtcdFrontEnd, type EtcdFrontEndOptions } from "../etcd-front-end.ts";
import { probeAt } from "../json/health.ts";
import { ClientTraffic } from "./client-traffic.ts";
import { EtcdListener, type EtcdListenerOptions } from "./etcd-listener.ts";

const progressMsDefault = 5_000;

export interface EtcdEndpointOptions
  extends Omit<EtcdFrontEndOptions, "progressMs" | "helloMsMax" | "onError" | "onRefusal">,
    Omit<EtcdListenerOptions, "onConnection"> {
  readonly onEvent: (event: HostEvent | ReplicaEvent) => void;
}

/** The etcd address of a replica: its listener, its certificates and its front end. */
export class EtcdEndpoint {
  readonly listener: EtcdListener;
  readonly #frontEnd: EtcdFrontEnd;
  readonly #certificates: CertificateMonitor;
  readonly #etcd: EtcdConfiguration;
  readonly #traffic = new ClientTraffic();

  private constructor(listener: EtcdListener, frontEnd: EtcdFrontEnd, options: EtcdEndpointOptions) {
    this.listener = listener;
    this.#frontEnd = frontEnd;
    this.#etcd = options.configuration.etcd!;
    const { security } = this.#etcd;
    const files = security?.kind === "tls" ? `${security.certificateFile} or ${security.authorityFile}` : "";
    const remedy = (): string => `renew ${files}, which the etcd listener uses`;
    this.#certificates = new CertificateMonitor(listener.certificates, remedy, options.onEvent);
  }

  /** The configuration must have an `etcd` section. @throws CertificateError. */
  static async open(options: EtcdEndpointOptions): Promise<EtcdEndpoint> {
    const { progressMs = progressMsDefault } = options.configuration.etcd!;
    const listener = await EtcdListener.open({
      ...options,
      onConnection: (socket, protocol, certificate) => {
        endpoint.#traffic.add(socket);
        frontEnd.accept(socket, protocol, certificate);
      },
    });
    const frontEnd: EtcdFrontEnd = new EtcdFrontEnd({
      ...options,
      progressMs,
      helloMsMax: listener.helloMsMax,
      onError: (error, socket) => listener.report(socket, `internal error: ${(error as Error)?.stack}`),
      onRefusal: (socket, why, count) => listener.report(socket, why, count),
    });
    const endpoint: EtcdEndpoint = new EtcdEndpoint(listener, frontEnd, options);
    return endpoint;
  }

  get metrics(): EtcdMetrics {
    const { etcd, ...counts } = this.#frontEnd.metrics;
    return { etcdConnections: this.listener.connections, ...counts, etcd: { ...etcd, ...this.#traffic.totals } };
  }

  /** @throws ListenError. */
  async listen(): Promise<void> {
    await this.listener.listen();
    this.#frontEnd.start();
    // Only the etcd listener's own files need monitoring here. The replica already watches those of the cluster.
    const hasOwnCertificates = this.#etcd.security?.kind === "tls";
    if (hasOwnCertificates) this.#certificates.start();
    if (hasOwnCertificates || this.#etcd.revocationListFile !== undefined) this.#certificates.poll();
  }

  /** etcd's probe at a path, for the admin address. */
  probeAt(path: string): PageMaker | undefined {
    return probeAt(this.#frontEnd.probes, path);
  }

  /** Takes no more connections, and then tells the clients to move. In the other order, they would come back. */
  beginStop(): void {
    void this.listener.drain().then(() => this.#frontEnd.beginStop());
  }

  /** Only a closed connection shows that its client has read every response, and will send no further call. */
  get isDrained(): boolean {
    return this.listener.isDrained && this.#frontEnd.isDrained;
  }

  /** Call this when the files of the cluster's certificates have changed. */
  onCertificatesChanged(): void {
    if (this.#etcd.security === undefined) this.#certificates.reload();
  }

  /** Call this when the replica learns that it was removed from the cluster. */
  onRemoved(): void {
    this.#frontEnd.onRemoved();
  }

  async close(): Promise<void> {
    this.#certificates.stop();
    await Promise.all([this.listener.close(), this.#frontEnd.close()]);
  }
}
