import { join } from "node:path";
import { type IntervalHistogram, monitorEventLoopDelay } from "node:perf_hooks";
import {
  type AnyBound,
  assert,
  type Incarnation,
  type NodeId,
  type Port,
  type Trace,
  traceFormat,
  traceVersion,
} from "../model/index.ts";
import { isError } from "../model/plain/realm.ts";
import type { Address } from "./address.ts";
import { checkHostOptions } from "./check-host-options.ts";
import { type DirectoryIdentity, identify } from "./directory/directory-identity.ts";
import { DirectoryLock } from "./directory/directory-lock.ts";
import { HostRecords } from "./directory/host-records.ts";
import { NeededFeatures } from "./directory/needed-features.ts";
import { DiskFullError, HostClosedError } from "./errors.ts";
import { DiskUsage } from "./files/disk-usage.ts";
import { nodeFiles } from "./files/node-files.ts";
import { FoundingGate } from "./founding/founding-gate.ts";
import type {
  AddressOptions,
  HostEvent,
  NodeHostMetrics,
  NodeHostOptions,
  StorageOptions,
  TransportLimits,
} from "./node-host-options.ts";
import { NodeSteps } from "./node-steps.ts";
import { timerMs } from "./timers/timer-limit.ts";
import { type Credentials, readCredentials } from "./tls/credentials.ts";
import { type SessionNews, sessionChannelPrefix } from "./transport/host-sessions.ts";
import { Transport } from "./transport/transport.ts";
import { type PortOf, requestsOf } from "./typed-port.ts";
import { WriteAheadLog } from "./wal/write-ahead-log.ts";

const frameBytesMax = 64 * 1024 * 1024;
const queueBytesMax = 256 * 1024 * 1024;
const strangersMax = 64;
const handshakeMsMax = 5_000;
const silenceMsMax = 6_000;
const reconnectMsMin = 10;
const reconnectMsMax = 500;
const segmentBytes = 64 * 1024 * 1024;
const stuckMs = 1_000;

const limitsByDefault: TransportLimits = {
  frameBytesMax,
  queueBytesMax,
  strangersMax,
  handshakeMsMax,
  silenceMsMax,
  reconnectMsMin,
  reconnectMsMax,
};

const storageByDefault: StorageOptions = { segmentBytes, stuckMs, files: nodeFiles };

/** Interval between two checks of free disk space. */
const diskUsageMs = 5_000;
/** Interval between two checks of the certificate files. */
const certificateCheckMs = 5_000;
/** Each sample wakes the process, which is most of the CPU time of an idle replica. */
const eventLoopResolutionMs = 50;

interface Parts {
  readonly identity: DirectoryIdentity;
  readonly needed: NeededFeatures;
  readonly lock: DirectoryLock;
  readonly credentials: Credentials | null;
  readonly records: HostRecords;
}

/** Callbacks of the log. They do nothing until the host exists. */
interface LogListener {
  durable: (position: number) => void;
  failed: (error: unknown) => void;
}

const openLog = (
  options: NodeHostOptions,
  storage: StorageOptions,
  listener: LogListener,
  needed: NeededFeatures,
): Promise<WriteAheadLog> =>
  WriteAheadLog.open({
    directory: join(options.directory, "log"),
    ...storage,
    before: () => needed.pending,
    onDurable: (position) => listener.durable(position),
    onFailure: (error) => listener.failed(error),
    onSpaceLow: (cause) => options.onEvent?.({ kind: "space low", cause }),
    onSpaceBack: () => options.onEvent?.({ kind: "space back" }),
    onTornTail: (file, bytes) => options.onEvent?.({ kind: "torn tail cut", file, bytes }),
  });

/**
 * Runs one stack on sockets and a disk. Input is handled as it arrives. At the end of each turn of the event loop, the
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
  readonly #storage: StorageOptions;
  readonly #parts: Parts;
  readonly #log: WriteAheadLog;
  readonly #steps: NodeSteps;
  readonly #gate: FoundingGate;
  readonly #transport: Transport;
  readonly #sessionChannels: readonly number[];
  readonly #loopDelay: IntervalHistogram = monitorEventLoopDelay({ resolution: eventLoopResolutionMs });
  readonly #usage: DiskUsage;
  readonly #watches: NodeJS.Timeout[] = [];
  #address: Address = { host: "", port: 0 };
  #addresses: ReadonlyMap<NodeId, Address>;
  #stuck = false;
  #isBooted = false;
  #state: "running" | "closing" | "over" = "running";
  #closing: Promise<void> | null = null;

  private constructor(
    options: NodeHostOptions,
    storage: StorageOptions,
    parts: Parts,
    log: WriteAheadLog,
    listener: LogListener,
  ) {
    this.#options = options;
    this.#storage = storage;
    this.#parts = parts;
    this.#log = log;
    this.#usage = new DiskUsage(options.directory);
    this.#addresses = options.addresses;
    const failed = (error: unknown): void => this.#fail(error);
    this.#steps = new NodeSteps(
      options,
      {
        write: (frame, position) => {
          parts.needed.inspect(frame);
          log.write(frame, position);
        },
        send: (to, channel, keys, body) => this.#transport.send(to, channel, keys, body),
        flush: () => {
          log.flush();
          this.#transport.flush();
        },
        failed,
      },
      log.image,
      parts.records.incarnation,
    );
    this.requests = requestsOf<P>(this.#steps.machine.requestNames, (name, args) => this.#request(name, args));
    const { names } = this.#steps.channels;
    this.#sessionChannels = names.flatMap((name, number) => (name.startsWith(sessionChannelPrefix) ? [number] : []));
    this.#gate = this.#makeGate();
    this.#transport = this.#makeTransport(names);
    listener.durable = (position) => this.#steps.durable(position);
    listener.failed = failed;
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
    const { addresses, self, cluster, directory, security, signal } = options;
    const listen = options.listen ?? addresses.get(self);
    assert(listen !== undefined, `member ${self} has no address: give one in addresses, or listen`);
    signal?.throwIfAborted();
    const storage: StorageOptions = { ...storageByDefault, ...options.storage };
    await storage.files.makeDirectory(directory);
    const lock = await DirectoryLock.take(directory);
    const listener: LogListener = { durable: () => undefined, failed: () => undefined };
    let log: WriteAheadLog | null = null;
    try {
      const identity = await identify(storage.files, directory, cluster, self);
      // Reported only here: if the directory is unusable, `identify` throws the real cause.
      if (lock.narrow !== null) options.onEvent?.({ kind: "lock narrow", cause: lock.narrow });
      const credentials = security.kind === "tls" ? await readCredentials(security, cluster, self) : null;
      const needed = new NeededFeatures(storage.files, directory, identity, options.featureOf);
      log = await openLog(options, storage, listener, needed);
      signal?.throwIfAborted();
      const records = await HostRecords.open(log);
      const host = new NodeHost<PortOf<Stack>>(
        options,
        storage,
        { identity, needed, lock, credentials, records },
        log,
        listener,
      );
      await host.#begin(listen).catch(async (error: unknown) => {
        await host.kill();
        throw error;
      });
      // An `AbortSignal` fires only once, so an abort during the start would be missed.
      if (signal?.aborted === true) {
        await host.close();
        signal.throwIfAborted();
      }
      return host;
    } catch (error) {
      await log?.abandon();
      await lock.release();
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
    const { frames, syncs, syncMsMax } = this.#log.counts;
    const { bytes, live, segments } = this.#log.size;
    const { counts } = this.#transport;
    const milliseconds = (nanoseconds: number): number => Math.max(0, nanoseconds / 1e6 - eventLoopResolutionMs);
    return {
      steps: this.#steps.count,
      messagesSent: counts.messagesSent,
      messagesReceived: counts.messagesReceived,
      messagesDropped: counts.messagesDropped,
      bytesSent: counts.bytesSent,
      bytesReceived: counts.bytesReceived,
      socketWrites: counts.socketWrites,
      sessionsOpen: this.#transport.sessionsOpen,
      sessionsEnded: counts.sessionsEnded,
      connectionsRefused: counts.connectionsRefused,
      frames,
      syncs,
      logBytes: bytes,
      logBytesLive: live,
      segments,
      diskFreeBytes: this.#usage.freeBytes,
      diskSizeBytes: this.#usage.sizeBytes,
      syncPendingMs: this.#log.pendingMs,
      syncMsMax,
      outputsHeld: this.#steps.gate.held,
      eventLoopDelayMsMax: milliseconds(this.#loopDelay.max),
      eventLoopDelayMsP99: milliseconds(this.#loopDelay.percentile(99)),
    };
  }

  /** Resets the maxima of delays and sync times. */
  resetMaxima(): void {
    this.#loopDelay.reset();
    this.#log.resetMaxima();
  }

  /** The latest events in the common trace format, without message bodies and user data. */
  trace(): Trace {
    const { self, cluster, stack: _stack, ...rest } = this.#options;
    const ids = [...new Set([...rest.addresses.keys(), ...this.#addresses.keys(), self])].sort(
      (one, other) => one - other,
    );
    return {
      header: {
        format: traceFormat,
        version: traceVersion,
        scenario: `cluster ${cluster}`,
        model: { network: "fair-loss", nodes: "crash-recovery", timing: "eventually-synchronous" },
        parameters: {},
        seed: 0,
        code: "node host",
        nodes: ids.map((id) => ({ id, name: `member ${id}` })),
      },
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
    this.#loopDelay.enable();
    await this.#gate.start();
    this.#log.waitForSpace(true);
    if (this.#gate.missing === null) this.#boot();
    this.#transport.setAddresses(this.#addresses, this.#options);
    const { stuckMs } = this.#storage;
    this.#watches.push(setInterval(() => this.#checkDisk(), timerMs(stuckMs / 4)).unref());
    void this.#usage.update();
    this.#watches.push(setInterval(() => void this.#usage.update(), diskUsageMs).unref());
    if (this.#options.security.kind === "tls")
      this.#watches.push(setInterval(() => this.#checkCertificates(), certificateCheckMs).unref());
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
    const { self, directory, founding, admitsForgetful = false, onEvent } = this.#options;
    return new FoundingGate({
      self,
      path: directory,
      directory: this.#parts.identity.directory,
      records: this.#parts.records,
      founding,
      admitsForgetful,
      greetAgain: (peer) => this.#transport.greetAgain(peer),
      onFounded: () => this.#boot(),
      onFailure: (error) => this.#fail(error),
      onEvent: (event) => this.#emit(event, onEvent),
    });
  }

  #makeTransport(channels: readonly string[]): Transport {
    const { cluster, self, limits, features, onEvent } = this.#options;
    return new Transport({
      cluster,
      self,
      directory: this.#parts.identity.directory,
      incarnation: this.incarnation,
      channels,
      needed: this.#parts.needed.names,
      ...(features === undefined ? {} : { features }),
      limits: { ...limitsByDefault, ...limits },
      credentials: this.#parts.credentials,
      directories: this.#gate,
      onMessage: (from, channel, keys, body) => {
        if (this.#state === "running" && this.#isBooted) this.#steps.deliver(from, channel, keys, body);
      },
      onSession: (kind, peer, session) => this.#reportSession({ kind, peer, session }),
      onEvent: (event) => this.#emit(event, onEvent),
    });
  }

  #reportSession(news: SessionNews): void {
    if (news.kind === "ended") this.#gate.ended(news.peer);
    if (this.#state !== "running" || !this.#isBooted) return;
    for (const channel of this.#sessionChannels) this.#steps.deliver(this.#options.self, channel, null, news);
  }

  #checkDisk(): void {
    const forMs = this.#log.pendingMs;
    const stuck = forMs > this.#storage.stuckMs;
    if (stuck === this.#stuck) return;
    this.#stuck = stuck;
    this.#emit(stuck ? { kind: "disk stuck", forMs } : { kind: "disk recovered" }, this.#options.onEvent);
  }

  #checkCertificates(): void {
    this.reloadCertificates().catch((error: Error) =>
      this.#emit({ kind: "certificates refused", error }, this.#options.onEvent),
    );
  }

  #emit(event: HostEvent, listener: NodeHostOptions["onEvent"]): void {
    if (this.#state !== "over") listener?.(event);
  }

  #fail(error: unknown): void {
    if (this.#state === "over") return;
    // Neither is a failure of the node: a listener may send a request while the node closes, and a write that failed on
    // a full disk was never acknowledged.
    const isHarmless = error instanceof HostClosedError || error instanceof DiskFullError;
    if (this.#state === "closing" && isHarmless) return;
    this.#closing ??= this.#stop();
    const cause = isError(error) ? error : new Error(String(error));
    // Outside of the step, so that an exception in the listener is not taken for another failure of the step.
    process.nextTick(() => this.#options.onFailure(cause));
  }

  async #close(): Promise<void> {
    if (this.#state === "over") return;
    this.#state = "closing";
    this.#gate.stop();
    this.#log.waitForSpace(false);
    this.#steps.stopTimers();
    this.#steps.endTurn();
    await this.#log.drained();
    this.#steps.endTurn();
    await this.#transport.close(true);
    await this.#log.close();
    await this.#stop();
  }

  async #stop(): Promise<void> {
    this.#state = "over";
    this.#gate.stop();
    this.#steps.stop();
    this.#loopDelay.disable();
    for (const watch of this.#watches) clearInterval(watch);
    await Promise.all([this.#transport.close(false), this.#log.abandon()]);
    await this.#parts.lock.release();
  }
}
