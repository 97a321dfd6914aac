import type { HostEvent } from "../../host/index.ts";
import type { ReplicaEvent } from "../replica/replica-event.ts";
import type { ClientSocketServer } from "./socket-server.ts";

const dayMs = 24 * 60 * 60 * 1_000;
/** The delay before the certificate files are read again, if the certificate and the key did not match. */
const certificateRetryMs = 5_000;

type MonitoredServer = Pick<ClientSocketServer, "reload" | "expiresAtMs">;

/** Keeps the certificate of a listener up to date, and warns before it expires. */
export class CertificateMonitor {
  readonly #server: MonitoredServer;
  readonly #remedy: () => string;
  readonly #onEvent: (event: HostEvent | ReplicaEvent) => void;
  #daily: NodeJS.Timeout | undefined;
  #polling: NodeJS.Timeout | undefined;
  #pendingReloads = 0;
  #isStopped = false;

  /** `remedy` says how to renew the certificate. */
  constructor(server: MonitoredServer, remedy: () => string, onEvent: (event: HostEvent | ReplicaEvent) => void) {
    this.#server = server;
    this.#remedy = remedy;
    this.#onEvent = onEvent;
  }

  /** Checks the expiry now and once a day. */
  start(): void {
    this.#checkExpiry();
    this.#daily = setInterval(() => this.#checkExpiry(), dayMs).unref();
  }

  /** Reloads the files every few seconds. Use this only for files that the host does not watch. */
  poll(): void {
    let loggedAtMs = this.#server.expiresAtMs();
    this.#polling = setInterval(() => {
      // On a volume that hangs, each further read would hold a thread that the log's writes need.
      if (this.#pendingReloads === 0) this.reload();
      const atMs = this.#server.expiresAtMs();
      if (atMs === loggedAtMs) return;
      loggedAtMs = atMs;
      const text = `certificates reloaded on the etcd address: they expire at ${new Date(atMs!).toISOString()}`;
      this.#onEvent({ kind: "notice", level: "info", text });
    }, certificateRetryMs).unref();
  }

  stop(): void {
    this.#isStopped = true;
    clearInterval(this.#daily);
    clearInterval(this.#polling);
  }

  /**
   * Reads the certificate files again. If they are invalid, perhaps because they are just being replaced, the old
   * certificate stays in use, and the files are read again a little later.
   */
  reload(): void {
    this.#pendingReloads++;
    const reloaded = this.#server.reload().finally(() => this.#pendingReloads--);
    reloaded.catch((error: Error) => {
      if (this.#isStopped) return;
      this.#onEvent({ kind: "certificates refused", error });
      if (this.#polling === undefined) setTimeout(() => this.#isStopped || this.reload(), certificateRetryMs).unref();
    });
  }

  #checkExpiry(): void {
    const atMs = this.#server.expiresAtMs();
    if (atMs !== null && atMs - Date.now() < 30 * dayMs)
      this.#onEvent({ kind: "certificate expires", atMs, remedy: this.#remedy() });
  }
}
