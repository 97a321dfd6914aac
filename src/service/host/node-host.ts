import { type AnyBound, assert, type Incarnation, type NodeId, type Port, type Trace } from "../../model/index.ts";
import { isError } from "../../model/plain/realm.ts";
import type { Address } from "./address.ts";
import { DiskFullError, HostClosedError } from "./errors.ts";
import { FoundingGate } from "./founding/founding-gate.ts";
import { defaultLimits, defaultStorage } from "./host-defaults.ts";
import { HostMonitor } from "./host-monitor.ts";
import { observerOf } from "./host-observer.ts";
import { checkHostOptions } from "./known-options.ts";
import type {
  AddressOptions,
  HostEvent,
  NodeHostMetrics,
  NodeHostOptions,
  StorageOptions,
} from "./node-host-options.ts";
import { acquireResources, type NodeResources, releaseResources } from "./node-resources.ts";
import { NodeSteps } from "./node-steps.ts";
import { repairOptionsOf } from "./repair/repair-options.ts";
import { readCredentials } from "./tls/credentials.ts";
import { traceHeaderOf } from "./trace-ring.ts";
import { type SessionNews, sessionChannelPrefix } from "./transport/host-sessions.ts";
import { Transport } from "./transport/transport.ts";
import { type PortOf, requestsOf } from "./typed-port.ts";
import type { WriteAheadLog } from "./wal/write-ahead-log.ts";

/** Interval between two checks of the certificate files. */
const certificateCheckMs = 5_000;

/**
 * Runs one stack on sockets and a disk. Input is handled as it arrives. At the end of each iteration of the event loop, the
 * messages for a peer go out in one write, and all disk writes in one batch. An output waits until earlier disk writes
 * are durable. Callers see requests and indications only, never the state of modules. `P` is the port of the stack.
 */
export class NodeHost<P extends Port = Port> implements AsyncDisposable {
  /**
   * The requests at the top of the stack: `host.requests.add("text")`. Results arrive as indications. A request made from
   * within an indication runs after the current step. Requests throw HostClosedError once the node is closed.
   */
  readonly requests: P["requests"];
  readonly #options: NodeHostOptions;
  readonly #resources: NodeResources;
  readonly #log: WriteAheadLog;
  readonly #steps: NodeSteps;
  readonly #gate: FoundingGate;
  readonly #transport: Transport;
  readonly #sessionChannels: readonly number[];
  readonly #monitor: HostMonitor;
  #certificateTimer: NodeJS.Timeout | undefined;
  #certificateCheck: Promise<void> | null = null;
  #address: Address = { host: "", port: 0 };
  #addresses: ReadonlyMap<NodeId, Address>;
  #isBooted = false;
  #isStarted = false;
  /** Why the start has failed. */
  #failure: Error | null = null;
  #state: "running" | "closing" | "over" = "running";
  #closing: Promise<void> | null = null;

  private constructor(options: NodeHostOptions, { stuckMs }: StorageOptions, resources: NodeResources) {
    const { log, records } = resources;
    this.#options = options;
    this.#resources = resources;
    this.#log = log;
    this.#addresses = options.addresses;
    const failed = (error: unknown): void => this.#fail(error);
    this.#steps = new NodeSteps(
      options,
      {
        write: (frame, position) => log.write(frame, position),
        send: (to, channel, keys, body) => this.#transport.send(to, channel, keys, body),
        flush: () => {
          log.flush();
          this.#transport.flush();
        },
        failed,
        files: resources.fileStore,
      },
      log.image,
      records.incarnation,
    );
    this.requests = requestsOf<P>(this.#steps.machine.requestNames, (name, args) => this.#request(name, args));
    const { names } = this.#steps.channels;
    this.#sessionChannels = names.flatMap((name, number) => (name.startsWith(sessionChannelPrefix) ? [number] : []));
    this.#gate = this.#makeGate();
    this.#transport = this.#makeTransport(names);
    this.#monitor = new HostMonitor({
      space: resources.space,
      stuckMs,
      log,
      files: resources.fileStore,
      transport: this.#transport,
      steps: this.#steps,
      onEvent: (event) => this.#emit(event),
    });
    const observer = observerOf(options);
    resources.listenToLog({
      onDurable: (position, syncMs) => {
        observer?.onSync(syncMs);
        this.#steps.durable(position);
      },
      onFailure: failed,
    });
  }

  /**
   * Locks the directory, reads the log, starts to listen, boots the stack, and connects to the other members.
   *
   * @throws DirectoryLockedError, DirectoryRefusedError, LogCorruptError, DiskFullError, StorageFailedError,
   * CertificateError, ListenError; the reason of `signal` if it is aborted. The directory is then unlocked.
   */
  static async start<Stack extends AnyBound>(
    options: NodeHostOptions<PortOf<Stack>> & { readonly stack: Stack },
  ): Promise<NodeHost<PortOf<Stack>>> {
    checkHostOptions(options);
    const { addresses, self, signal } = options;
    const listen = options.listen ?? addresses.get(self);
    assert(listen !== undefined, `member ${self} has no address: give one in addresses, or listen`);
    signal?.throwIfAborted();
    const storage: StorageOptions = { ...defaultStorage, ...options.storage };
    const resources = await acquireResources(options, storage);
    try {
      const host = new NodeHost<PortOf<Stack>>(options, storage, resources);
      await host.#begin(listen).catch(async (error: unknown) => {
        await host.kill();
        throw error;
      });
      // Check for an abort that happened during the start: a listener that is added afterwards would not be called.
      if (signal?.aborted === true) {
        await host.close();
        signal.throwIfAborted();
      }
      return host;
    } catch (error) {
      await releaseResources(resources.lock, resources.guarded, resources.log, resources.space);
      throw error;
    }
  }

  /** The address this node listens on, with the actual port if port 0 was requested. */
  get address(): Address {
    return this.#address;
  }

  /** Number of earlier starts from this directory. */
  get incarnation(): Incarnation {
    return this.#steps.machine.incarnation;
  }

  /** Sends a request by name, for callers that do not know the stack at compile time. @throws HostClosedError. */
  request(name: string, ...args: readonly unknown[]): void {
    this.#request(name, args);
  }

  #request(name: string, args: readonly unknown[]): void {
    if (this.#state !== "running") throw new HostClosedError("this node is closed");
    this.#steps.request(name, args);
  }

  /** Changes the addresses. New members are connected and visible to modules; sessions with removed ones end. */
  setAddresses(addresses: ReadonlyMap<NodeId, Address>, options: AddressOptions = {}): void {
    this.#addresses = addresses;
    this.#steps.addMembers(addresses.keys());
    if (this.#state === "running") this.#transport.setAddresses(addresses, options);
  }

  /** The voters that a node with a new data directory waits for; null once its stack has started. */
  get waitsFor(): readonly NodeId[] | null {
    return this.#gate.missing;
  }

  /** Why members are not connected. A member that is only unreachable is not included. */
  get refusals(): ReadonlyMap<NodeId, string> {
    return this.#transport.refusals;
  }

  /** The features that a member announced last. Messages that need one of them may be sent to it. */
  featuresOf(peer: NodeId): readonly string[] {
    return this.#transport.featuresOf(peer);
  }

  /** Whether every member has announced this feature. A member that was never seen counts as lacking it. */
  everyMemberKnows(feature: string): boolean {
    return this.#transport.everyMemberKnows(feature);
  }

  /** Reloads the certificate files, as also happens every few seconds. @throws CertificateError. */
  async reloadCertificates(): Promise<void> {
    const { security, cluster, self, onEvent } = this.#options;
    if (security.kind !== "tls") return;
    const fresh = await readCredentials(security, cluster, self);
    if (this.#state !== "running" || !this.#transport.setCredentials(fresh)) return;
    onEvent?.({ kind: "certificates reloaded" });
  }

  /** Metrics since the start. */
  metrics(): NodeHostMetrics {
    return { ...this.#monitor.metrics(), diskScans: this.#resources.guarded.scans };
  }

  /** Resets the maxima of delays and sync times. */
  resetMaxima(): void {
    this.#monitor.resetMaxima();
  }

  /** The latest events in the common trace format, without message bodies and user data. */
  trace(): Trace {
    const { self, cluster, addresses } = this.#options;
    return {
      header: traceHeaderOf(cluster, [...addresses.keys(), ...this.#addresses.keys(), self]),
      events: this.#steps.ring.events(self, this.incarnation),
    };
  }

  /** Completes pending writes and their outputs, ends all sessions, unlocks the directory. Can be repeated. */
  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  /** Stops immediately, like a crash: held output is dropped, and unsynced writes may be lost. */
  kill(): Promise<void> {
    this.#closing ??= this.#stop();
    return this.#closing;
  }

  /** Same as `close`. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  async #begin(listen: Address): Promise<void> {
    this.#address = await this.#transport.listen(listen);
    this.#monitor.watchEventLoop();
    await this.#gate.start();
    this.#log.waitForSpace(true);
    if (this.#gate.missing === null) this.#boot();
    if (this.#failure !== null) throw this.#failure;
    this.#isStarted = true;
    this.#transport.setAddresses(this.#addresses, this.#options);
    this.#monitor.watchDisk();
    this.#resources.guarded.startScan(this.#log, this.#resources.fileStore, (error) => this.#fail(error));
    if (this.#options.security.kind === "tls")
      this.#certificateTimer = setInterval(() => this.#checkCertificates(), certificateCheckMs).unref();
    this.#options.signal?.addEventListener("abort", () => void this.close(), { once: true });
  }

  #boot(): void {
    if (this.#isBooted || this.#state !== "running") return;
    // The stack was not running yet, so it missed the messages of earlier sessions. Start new ones.
    this.#transport.greetAgain();
    this.#isBooted = true;
    this.#steps.boot();
    this.#options.onBoot?.(this.#gate.late);
  }

  #makeGate(): FoundingGate {
    const { self, directory, founding, admitsForgetful = false } = this.#options;
    return new FoundingGate({
      self,
      path: directory,
      directory: this.#resources.guarded.identity.directory,
      records: this.#resources.records,
      founding,
      admitsForgetful,
      greetAgain: (peer) => this.#transport.greetAgain(peer),
      onFounded: () => this.#boot(),
      onFailure: (error) => this.#fail(error),
      onEvent: (event) => this.#emit(event),
    });
  }

  #makeTransport(channels: readonly string[]): Transport {
    const { cluster, self, limits, features } = this.#options;
    return new Transport({
      cluster,
      self,
      directory: this.#resources.guarded.identity.directory,
      incarnation: this.incarnation,
      channels,
      needed: this.#resources.guarded.needed.names,
      ...(features === undefined ? {} : { features }),
      limits: { ...defaultLimits, ...limits },
      credentials: this.#resources.credentials,
      directories: this.#gate,
      onMessage: (from, channel, keys, body) => {
        if (this.#state === "running" && this.#isBooted) this.#steps.deliver(from, channel, keys, body);
      },
      observer: observerOf(this.#options),
      onSession: (kind, peer, session) => this.#reportSession({ kind, peer, session }),
      onEvent: (event) => this.#emit(event),
    });
  }

  #reportSession(change: SessionNews): void {
    if (change.kind === "ended") this.#gate.ended(change.peer);
    // Another member may have introduced it.
    else this.#steps.addMembers([change.peer]);
    if (this.#state !== "running" || !this.#isBooted) return;
    for (const channel of this.#sessionChannels) this.#steps.deliver(this.#options.self, channel, null, change);
  }

  /** Only one check is pending at a time, so that a volume that hangs doesn't take the threads of the log's writes. */
  #checkCertificates(): void {
    this.#certificateCheck ??= this.reloadCertificates()
      .catch((error: Error) => this.#emit({ kind: "certificates refused", error }))
      .finally(() => {
        this.#certificateCheck = null;
      });
  }

  #emit(event: HostEvent): void {
    if (this.#state !== "over") this.#options.onEvent?.(event);
  }

  #fail(error: unknown): void {
    if (this.#state === "over") return;
    // These two errors are not failures of the node: a listener may send a request while the node closes, and a write
    // that failed on a full disk was never acknowledged.
    const isHarmless = error instanceof HostClosedError || error instanceof DiskFullError;
    if (this.#state === "closing" && isHarmless) return;
    this.#closing ??= this.#stop();
    repairOptionsOf(this.#options).onFailing?.();
    const cause = isError(error) ? error : new Error(String(error));
    if (!this.#isStarted) this.#failure = cause;
    // Call `onFailure` outside the step, so that an exception in it is not taken for another failure of the step.
    else process.nextTick(() => this.#options.onFailure(cause));
  }

  async #close(): Promise<void> {
    if (this.#state === "over") return;
    this.#state = "closing";
    this.#gate.stop();
    this.#log.waitForSpace(false);
    this.#steps.stopTimers();
    this.#steps.endIteration();
    await this.#log.drained();
    this.#steps.endIteration();
    await this.#transport.close(true);
    await this.#log.close();
    await this.#stop();
  }

  async #stop(): Promise<void> {
    this.#state = "over";
    this.#gate.stop();
    this.#steps.stop();
    this.#monitor.stop();
    clearInterval(this.#certificateTimer);
    await Promise.all([this.#transport.close(false), this.#log.abandon(), this.#resources.fileStore?.abandon()]);
    await this.#resources.guarded.close();
    await this.#resources.space.close();
    await this.#resources.lock.release();
  }
}
