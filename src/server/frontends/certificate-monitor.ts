import type { HostEvent } from "../../host/index.ts";
import { renewalText } from "../../host/tls/renewal-text.ts";
import type { ReplicaConfiguration } from "../config/replica-configuration.ts";
import type { ReplicaEvent } from "../replica/replica-event.ts";
import type { ClientSocketServer } from "./socket-server.ts";

const dayMs = 24 * 60 * 60 * 1_000;
/** Delay before certificate files are read again if they did not belong together. */
const certificateRetryMs = 5_000;

/** Keeps the certificate of the client address up to date, and warns before it expires. */
export class CertificateMonitor {
  readonly #server: ClientSocketServer;
  readonly #configuration: ReplicaConfiguration;
  readonly #onEvent: (event: HostEvent | ReplicaEvent) => void;
  #daily: NodeJS.Timeout | undefined;
  #isStopped = false;

  constructor(
    server: ClientSocketServer,
    configuration: ReplicaConfiguration,
    onEvent: (event: HostEvent | ReplicaEvent) => void,
  ) {
    this.#server = server;
    this.#configuration = configuration;
    this.#onEvent = onEvent;
  }

  /** Checks the expiry now and once a day. */
  start(): void {
    this.#checkExpiry();
    this.#daily = setInterval(() => this.#checkExpiry(), dayMs).unref();
  }

  stop(): void {
    this.#isStopped = true;
    clearInterval(this.#daily);
  }

  /** The files may just be changing. Then the old pair stays in use, and the new one is read a little later. */
  reload(): void {
    this.#server.reload().catch((error: Error) => {
      if (this.#isStopped) return;
      this.#onEvent({ kind: "certificates refused", error });
      setTimeout(() => this.#isStopped || this.reload(), certificateRetryMs).unref();
    });
  }

  #checkExpiry(): void {
    const { cluster, member, security } = this.#configuration;
    const atMs = this.#server.expiresAtMs();
    if (atMs === null || atMs - Date.now() >= 30 * dayMs || security.kind !== "tls") return;
    const remedy = renewalText(security.certificateFile, { kind: "member", cluster, member });
    this.#onEvent({ kind: "certificate expires", atMs, remedy });
  }
}
