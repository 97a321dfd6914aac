import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { aList, checkValue, type Expected, oneOf, wholeNumber } from "../../model/arguments/check-argument.ts";
import type { NodeId } from "../../model/index.ts";
import { type ConnectOptions, OperatorError } from "../../service/client/index.ts";
import type { Address } from "../../service/host/index.ts";
import { type ReplicaStatus, replicatedService } from "../../service/replication/index.ts";
import type { ServedService } from "../../service/server/index.ts";
import { addressText, type ClusterFile } from "../../service/wire/index.ts";
import { type Party, TestNetwork } from "./test-network.ts";
import { TestReplica } from "./test-replica.ts";

/** Options of `testCluster`. */
export interface TestClusterOptions {
  /** From 1 to 9; 3 by default. */
  readonly replicas?: number;
  /** Time without a message from the leader after which followers may elect another one; 300 by default. */
  readonly electionTimeoutMs?: number;
  /** Commands between two snapshots; as in production by default. Lower it to restart replicas from snapshots. */
  readonly snapshotEvery?: number;
}

/** A state machine, or what `replicate` returns for it. */
export type TestedService = ServedService | ServedService["machine"];

/** The service of a state machine. @throws ArgumentError. */
export const servedOf = (service: TestedService): ServedService =>
  "machine" in Object(service) ? (service as ServedService) : replicatedService(service as ServedService["machine"]);

const anyPort: Address = { host: "127.0.0.1", port: 0 };
const security = { kind: "open" } as const;
const leaderMsMax = 10_000;
const pollMsMax = 20;
const aDelay: Expected = {
  words: "a number of milliseconds from 0",
  accepts: (value) => typeof value === "number" && value >= 0,
};

/** Replicas in this process, with faults to inject. Made by `testCluster`. */
export class TestCluster<Client extends AsyncDisposable> implements AsyncDisposable {
  /** The ids of the replicas: 0, 1, 2, … */
  readonly ids: readonly NodeId[];
  /** The path of the cluster file, for code that opens its own client, in this process or in another one. */
  readonly file: string;
  readonly #directory = mkdtempSync(join(tmpdir(), "quorate-test-"));
  readonly #replicas: TestReplica[] = [];
  readonly #network = new TestNetwork(this.#replicas);
  readonly #open: (options: ConnectOptions) => Promise<Client>;
  readonly #clients = new Map<Client, Party>();
  readonly #clientsOfFile = Symbol("clients of the file");
  #client!: Client;
  #failure: Error | null = null;
  #closing: Promise<void> | null = null;

  private constructor(replicas: number, open: (options: ConnectOptions) => Promise<Client>) {
    this.ids = Array.from({ length: replicas }, (_, id) => id);
    this.file = join(this.#directory, "cluster.json");
    this.#open = open;
  }

  /** Starts the replicas and waits for a leader. `open` makes a client. */
  static async start<Client extends AsyncDisposable>(
    service: ServedService,
    open: (options: ConnectOptions) => Promise<Client>,
    options: TestClusterOptions,
  ): Promise<TestCluster<Client>> {
    const cluster = new TestCluster(options.replicas ?? 3, open);
    try {
      await cluster.#found(service, options);
      return cluster;
    } catch (error) {
      await cluster.close();
      throw error;
    }
  }

  /** A client that is closed with the cluster. */
  get client(): Client {
    return this.#client;
  }

  /** Opens another client, which can be cut off separately, and is closed with the cluster. */
  async connect(options: Omit<ConnectOptions, "cluster"> = {}): Promise<Client> {
    this.#checkOpen();
    const party = Symbol("client");
    const client = await this.#open({ ...options, cluster: await this.#clusterFor(party) });
    this.#clients.set(client, party);
    return client;
  }

  /**
   * Waits for a leader that a majority follows and reaches. After a fault of the leader, that is its successor.
   *
   * @throws OperatorError if there is none within 10 s.
   */
  async leader(): Promise<NodeId> {
    const untilMs = performance.now() + leaderMsMax;
    for (let polls = 0; performance.now() < untilMs; polls++) {
      this.#checkOpen();
      if (this.#failure !== null) throw this.#failure;
      const leader = this.#leaderNow();
      if (leader !== undefined) return leader;
      await sleep(Math.min(pollMsMax, 1 + polls / 10));
    }
    throw new OperatorError("no leader", "no leader within 10 s: start, resume or reconnect a majority with heal()");
  }

  /** Role, term, log position and state hash of a replica; null while it is stopped or paused. */
  status(id: NodeId): ReplicaStatus | null {
    return this.#replica("status", id).active?.status() ?? null;
  }

  /** Crashes a replica: its connections close, and its pending answers are lost. Its disk is kept. */
  async stop(id: NodeId): Promise<void> {
    await this.#replica("stop", id).stop(() => this.#network.reset(id));
  }

  /** Starts a replica from its disk, after stopping it if it runs. With `service`, it runs that version from now on. */
  async restart(id: NodeId, service?: TestedService): Promise<void> {
    const replica = this.#replica("restart", id);
    const served = service === undefined ? undefined : servedOf(service);
    await Promise.all([this.stop(id), replica.start(served)]);
    this.#network.update();
  }

  /** Freezes a replica, like SIGSTOP: its messages, timers and writes wait, and its connections stay open. */
  pause(id: NodeId): void {
    this.#replica("pause", id).isPaused = true;
    this.#network.update();
  }

  /** Ends a pause. */
  resume(id: NodeId): void {
    this.#replica("resume", id).isPaused = false;
    this.#network.update();
  }

  /**
   * Cuts `party` off from the replicas in `from`, by default from all. `party` is a replica, a client, or `file` for
   * all clients that use the cluster file. Neither end is notified. Clients still reach a replica that is cut off from
   * the other replicas.
   */
  cut(party: NodeId | Client | string, from: readonly NodeId[] = this.ids): void {
    const clients = party === this.file ? this.#clientsOfFile : this.#clients.get(party as Client);
    const aClient = { words: "a client of cluster.connect(), or cluster.file", accepts: () => clients !== undefined };
    checkValue("cluster.cut", party, oneOf(wholeNumber(0, this.ids.length - 1), aClient), "cluster.cut(0)");
    checkValue("cluster.cut", from, aList, "cluster.cut(0, [1, 2])");
    for (const id of from) this.#replica("cut", id);
    for (const id of from) this.#network.cut(clients ?? (party as NodeId), id);
  }

  /** Delays each write of a replica. `Infinity` stalls its disk, and 0 ends the fault. */
  slowDisk(id: NodeId, delayMs: number): void {
    checkValue("cluster.slowDisk", delayMs, aDelay, "cluster.slowDisk(0, 200)");
    this.#replica("slowDisk", id).diskDelayMs = delayMs;
  }

  /** Ends all faults, starts the replicas that are stopped, and waits for a leader. */
  async heal(): Promise<void> {
    this.#checkOpen();
    this.#endFaults();
    await Promise.all(this.#replicas.map((replica) => replica.start()));
    this.#network.update();
    await this.leader();
  }

  /** Closes clients and replicas, and removes their files. Rejects if a replica has failed or raises an alarm. */
  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  /** Same as `close`. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  async #found(service: ServedService, { electionTimeoutMs = 300, snapshotEvery }: TestClusterOptions): Promise<void> {
    const { ids, file } = this;
    const cluster = basename(this.#directory);
    const common = { file, cluster, voters: ids, security, electionTimeoutMs, quotaBytes: Number.MAX_SAFE_INTEGER };
    const snapshots = snapshotEvery === undefined ? {} : { snapshotEvery };
    for (const member of ids) {
      // Of two replicas, the one with the lower id connects. Replicas are not given each other's client addresses,
      // since clients would learn those and bypass their relays.
      const peerOf = (id: NodeId) => (id > member ? this.#network.open(member, id) : anyPort);
      const members = await Promise.all(ids.map(async (id) => ({ id, peer: await peerOf(id), client: anyPort })));
      const directory = join(this.#directory, `${member}`);
      mkdirSync(directory);
      this.#replicas.push(
        new TestReplica({ ...common, ...snapshots, member, directory, members }, service, (error) => {
          this.#failure ??= error;
          this.#network.update();
        }),
      );
    }
    const { members } = await this.#clusterFor(this.#clientsOfFile);
    const addresses = members.map(({ id, client }) => ({ id, client: addressText(client) }));
    writeFileSync(file, JSON.stringify({ format: 1, cluster, members: addresses, security }));
    this.#client = await this.connect();
    await this.heal();
  }

  async #clusterFor(party: Party): Promise<ClusterFile> {
    const members = await Promise.all(
      this.ids.map(async (id) => ({ id, client: await this.#network.open(party, id) })),
    );
    return { file: this.file, cluster: basename(this.#directory), members, security };
  }

  #leaderNow(): NodeId | undefined {
    const all = this.ids.map((id) => this.status(id));
    const follows = (id: NodeId, leader: NodeId): boolean =>
      all[id]?.leader === leader && all[id].term === all[leader]?.term && !this.#network.isCut(id, leader);
    return this.ids.find(
      (leader) =>
        all[leader]?.role === "leader" && 2 * this.ids.filter((id) => follows(id, leader)).length > all.length,
    );
  }

  #replica(call: string, id: NodeId): TestReplica {
    this.#checkOpen();
    checkValue(`cluster.${call}`, id, wholeNumber(0, this.ids.length - 1), `cluster.${call}(await cluster.leader())`);
    return this.#replicas[id]!;
  }

  #checkOpen(): void {
    if (this.#closing !== null)
      throw new OperatorError("closed", "the test cluster is closed: await every call before the test ends");
  }

  #endFaults(): void {
    for (const replica of this.#replicas) {
      replica.isPaused = false;
      replica.diskDelayMs = 0;
    }
    this.#network.heal();
  }

  async #close(): Promise<void> {
    // End the faults first: closing clients release their locks, and would wait for replicas that are cut off.
    this.#endFaults();
    await Promise.allSettled([...this.#clients.keys()].map((client) => client[Symbol.asyncDispose]()));
    const alarm = this.#replicas.map((replica) => replica.alarm).find((text) => text !== null);
    if (alarm !== undefined) this.#failure ??= new Error(`ALARM: ${alarm}`);
    await Promise.all(this.#replicas.map((replica, id) => replica.stop(() => this.#network.reset(id))));
    await this.#network.close();
    rmSync(this.#directory, { recursive: true, force: true });
    if (this.#failure !== null) throw this.#failure;
  }
}
