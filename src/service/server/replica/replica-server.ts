import type { NodeId } from "../../../model/index.ts";
import { onAbort } from "../../host/abort-actions.ts";
import { type Address, type HostEvent, LogCorruptError } from "../../host/index.ts";
import type { ReplicaStatus } from "../../replication/index.ts";
import { keyValueMachine } from "../../store/index.ts";
import { checkReplicaServer } from "../config/check-options.ts";
import { checkEtcd, type ReplicaConfiguration } from "../config/replica-configuration.ts";
import { checkDirectoryMachine } from "./check-directory-machine.ts";
import { Repairs } from "./repairs.ts";
import type { ReplicaEvent } from "./replica-event.ts";
import type { ReplicaServerOptions } from "./replica-options.ts";
import { RunningReplica } from "./running-replica.ts";
import { checkSharedInit } from "./shared-init.ts";

/**
 * The configuration with the ports that a running replica actually got. A replica that was given port 0 must keep its
 * ports when it restarts for a repair.
 */
const withPortsOf = (configuration: ReplicaConfiguration, running: RunningReplica): ReplicaConfiguration => ({
  ...configuration,
  members: configuration.members.map((member) =>
    member.id === configuration.member
      ? {
          ...member,
          peer: { ...member.peer, port: member.peer.port || running.peerAddress.port },
          client: { ...member.client, port: member.client.port || running.clientAddress.port },
        }
      : member,
  ),
});

/**
 * One replica of a service: the stack that the simulator runs, on a real disk and real sockets, with a listener for
 * clients and one for operators. If it meets damage on its disk, it starts again within this process and repairs it.
 */
export class ReplicaServer implements AsyncDisposable {
  /** The address for clients. */
  clientAddress!: Address;
  readonly #repairs: Repairs;
  #options: ReplicaServerOptions;
  #running!: RunningReplica;
  /** Pending while there is no running incarnation. */
  #restarting: Promise<void> | null = null;
  #closing: Promise<void> | null = null;
  #hasFatalDamage = false;
  #ignoreSignal: () => void = () => undefined;

  private constructor(options: ReplicaServerOptions) {
    this.#options = options;
    this.#repairs = new Repairs(options.configuration.directory);
  }

  /**
   * Starts a replica: locks its directory, reads its log, and starts to listen.
   *
   * @throws what `NodeHost.start` throws; the reason of `signal` if it is aborted.
   */
  static async start(options: ReplicaServerOptions): Promise<ReplicaServer> {
    checkReplicaServer(options);
    const { configuration, service, signal } = options;
    checkEtcd(configuration, service.machine.name === keyValueMachine().name);
    signal?.throwIfAborted();
    await checkDirectoryMachine(options);
    const server = new ReplicaServer({ ...options, service: await checkSharedInit(options) });
    await server.#startIncarnation().catch((error: unknown) => {
      server.#reportFatalDamage(error);
      throw error;
    });
    if (signal?.aborted === true) {
      await server.close();
      signal.throwIfAborted();
    }
    if (signal !== undefined) server.#ignoreSignal = onAbort(signal, () => void server.close());
    return server;
  }

  /** The current status. While the disk is busy, the status as of the last durable write. */
  status(): ReplicaStatus {
    return this.#restarting === null
      ? this.#running.status()
      : { ...this.#running.lastStatus, role: "follower", leader: null };
  }

  /**
   * The voters that a replica with a new data directory waits for before the cluster is founded; null once it takes
   * part. Until then there is no leader, and requests of clients are refused.
   */
  get waitsFor(): readonly NodeId[] | null {
    return this.#running.waitsFor;
  }

  /** The address for the other replicas, with the actual port if port 0 was configured. */
  get peerAddress(): Address {
    return this.#running.peerAddress;
  }

  /**
   * Reloads the certificate files, for members and for clients.
   *
   * @throws CertificateError.
   */
  async reloadCertificates(): Promise<void> {
    await this.#restarting;
    await this.#running.reloadCertificates();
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
    if (this.#restarting !== null) await this.#restarting;
    await this.#running.close();
  }

  /** An incarnation may meet damage before it is ready. `Repairs` limits the attempts. */
  async #startIncarnation(): Promise<void> {
    for (;;) {
      let isReady = false;
      let isDamaged = false;
      const onFailure = (error: Error): void => {
        const restart = this.#repairs.restartFor(error);
        if (restart === null) return this.#fail(error);
        // A replica that is stopping leaves the repair to its next start.
        this.#emit(this.#closing === null ? restart : { ...restart, kind: "disk damaged", source: "peers" });
        isDamaged = true;
        if (isReady) this.#restart();
      };
      const onEvent = (event: HostEvent | ReplicaEvent): void => this.#emit(event);
      const running = await RunningReplica.start({ ...this.#options, onEvent, onFailure }, this.#repairs).catch(
        (error: unknown) => (isDamaged ? null : Promise.reject(error)),
      );
      if (running !== null && !isDamaged) {
        isReady = true;
        return this.#adopt(running);
      }
      await running?.close();
    }
  }

  #adopt(running: RunningReplica): void {
    this.#running = running;
    this.#restarting = null;
    this.clientAddress = running.clientAddress;
    this.#options = { ...this.#options, configuration: withPortsOf(this.#options.configuration, running) };
  }

  #restart(): void {
    if (this.#closing !== null) return;
    this.#restarting ??= this.#running
      .close()
      .then(() => this.#startIncarnation())
      // Call `onFailure` outside the promise, since it may throw.
      .catch((error: Error) => void process.nextTick(() => this.#fail(error)));
  }

  #fail(error: Error): void {
    this.#reportFatalDamage(error);
    this.#options.onFailure(error);
  }

  #reportFatalDamage(error: unknown): void {
    // A failure during the start is passed to `onFailure`, and also rejects the start.
    if (!(error instanceof LogCorruptError) || this.#hasFatalDamage) return;
    this.#hasFatalDamage = true;
    this.#emit({ kind: "disk damaged", finding: error.finding!, file: error.file, source: "none" });
  }

  #emit(event: HostEvent | ReplicaEvent): void {
    if (this.#repairs.note(event)) this.#options.onEvent?.(event);
  }
}
