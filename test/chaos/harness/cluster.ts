import { type ChildProcess, execFile, fork } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import type { CutKind } from "./cutting-proxy.ts";
import type { Space } from "./filling-files.ts";
import { type Member, MemberFiles } from "./member-files.ts";
import { type Network, type NetworkKind, openNetwork } from "./network.ts";
import type { Consensus, ReplicaCommand, ReplicaOrders, ReplicaReportLine, Standing } from "./orders.ts";
import { Sessions } from "./sessions.ts";
import type { Tally } from "./tally.ts";

/** What replicas are started with, apart from their file and their routes. */
export type ReplicaSettings = Omit<ReplicaOrders, "file" | "routes" | "lies"> & {
  readonly consensus: Consensus;
  /** The lies of the first replicas. */
  readonly liars: readonly ReplicaOrders["lies"][];
};

/** How a process ended. */
export interface End {
  readonly code: number | null;
  readonly signal: string | null;
}

interface Process {
  readonly child: ChildProcess;
  readonly ended: Promise<End>;
  readonly serving: Promise<void>;
  isPaused: boolean;
}

const quorate = fileURLToPath(new URL("../../dist/cli/main.js", import.meta.url));
const replica = fileURLToPath(new URL("replica.js", import.meta.url));

/** Replicas as processes, on a network between them that can be cut. */
export class Cluster {
  /** Which replicas have a session with each other. */
  readonly sessions: Sessions = new Sessions();
  readonly #files: MemberFiles;
  readonly #settings: ReplicaSettings;
  readonly #tally: Tally;
  readonly #processes = new Map<number, Process>();
  readonly #standings = new Map<number, Standing>();
  readonly #network: Network;
  #members: readonly number[];

  private constructor(files: MemberFiles, settings: ReplicaSettings, network: Network, tally: Tally) {
    this.#files = files;
    this.#members = files.members.map(({ id }) => id);
    this.#settings = settings;
    this.#network = network;
    this.#tally = tally;
    // A paused replica would outlive a run that is interrupted.
    process.once("exit", () => {
      for (const { child } of this.#processes.values()) child.kill("SIGKILL");
    });
  }

  /** Makes the files of a cluster. No replica runs yet. */
  static async make(
    directory: string,
    replicas: number,
    settings: ReplicaSettings,
    networkKind: NetworkKind,
    tally: Tally,
  ): Promise<Cluster> {
    const network = await openNetwork(networkKind);
    return new Cluster(
      await MemberFiles.make(directory, replicas, settings.consensus, network),
      settings,
      network,
      tally,
    );
  }

  get clusterFile(): string {
    return this.#files.clusterFile;
  }

  /** The voters that faults may affect. */
  get members(): readonly number[] {
    return this.#members;
  }

  /** The replicas that run, paused ones too. */
  get running(): readonly number[] {
    return [...this.#processes.keys()];
  }

  /** The latest report of each running replica. */
  get standings(): ReadonlyMap<number, Standing> {
    return this.#standings;
  }

  /** The leader, as far as is known: the one of the latest term. */
  get leader(): number | null {
    let leader: number | null = null;
    let latest = -1;
    for (const [id, { role, term }] of this.#standings) {
      if (role !== "leader" || term <= latest) continue;
      leader = id;
      latest = term;
    }
    return leader;
  }

  isRunning(id: number): boolean {
    return this.#processes.has(id);
  }

  /** Starts a replica, and waits until it serves or has ended. One that left the cluster or lost its disk is not started. */
  async startOne(id: number): Promise<void> {
    const isMember = this.#files.members.some((member) => member.id === id);
    if (!isMember || this.#processes.has(id)) return;
    const { serving, ended } = this.#spawn(id);
    await Promise.race([serving, ended]);
  }

  /** The disk of a replica is lost: it leaves the members, and only `startEmpty` starts it again. */
  async loseDirectory(id: number): Promise<void> {
    this.#members = this.#members.filter((member) => member !== id);
    this.#files.remove(id);
    await this.kill(id);
    this.#files.loseDirectory(id);
  }

  directoryOf(id: number): string {
    return this.#files.directoryOf(id);
  }

  /** Runs a command of an operator on a stopped replica. */
  async operate(id: number, command: "recover" | "mark-restored"): Promise<void> {
    const [file, ...args] = [...this.#network.prefixOf(id), process.execPath];
    await promisify(execFile)(file!, [...args, quorate, command, "--config", this.#files.pathOf(id)]);
  }

  /** Whether a replica can reach the others by its file alone. Without its data it knows no members that came later. */
  canReachOthers(id: number): boolean {
    return this.#files.namesOthers(id);
  }

  /** Starts a replica whose disk was lost, with its old file. Gives how it ended; null if it did not end in time. */
  async startEmpty(id: number, timeoutMs: number): Promise<End | null> {
    this.#tally.expectRefusal(id);
    const { ended } = this.#spawn(id);
    const late = new Promise<null>((resolve) => setTimeout(resolve, timeoutMs, null));
    const end = await Promise.race([ended, late]);
    if (end === null) await this.kill(id);
    return end;
  }

  /** SIGKILL: what was not synced is lost. */
  async kill(id: number): Promise<void> {
    const process = this.#processes.get(id);
    if (process === undefined) return;
    this.#tally.expectKill(id);
    process.child.kill("SIGKILL");
    await process.ended;
  }

  pause(id: number): void {
    const process = this.#processes.get(id);
    if (process === undefined) return;
    process.isPaused = true;
    process.child.kill("SIGSTOP");
  }

  resume(id: number): void {
    const process = this.#processes.get(id);
    if (process?.isPaused !== true) return;
    process.isPaused = false;
    process.child.kill("SIGCONT");
  }

  /** Fills the disk of a replica, or frees it. A replica that is started again has space. */
  setSpace(id: number, space: Space): void {
    this.#tell(id, { kind: "space", space });
  }

  /** Cuts two replicas off from each other. `requests lost`: what `one` sends does not arrive. */
  async cut(one: number, other: number, kind: CutKind): Promise<void> {
    await this.#network.cut(one, other, kind);
    this.sessions.disturb(one, other);
  }

  async heal(one: number, other: number): Promise<void> {
    await this.#network.heal(one, other);
    this.sessions.disturb(one, other);
  }

  /** The files of one more replica, with a new id and its own addresses. */
  async prepareMember(): Promise<Member> {
    const member = await this.#files.add();
    for (const id of this.running) this.#tell(id, { kind: "routes", routes: this.#network.routesOf(id) });
    return member;
  }

  /** From now on faults may affect this replica too. */
  admit(id: number): void {
    this.#members = [...this.#members, id];
  }

  /** A replica was removed from the cluster. */
  async retire(id: number): Promise<void> {
    this.#files.remove(id);
    await this.kill(id);
  }

  /** Ends everything. */
  async stop(): Promise<void> {
    for (const id of this.running) this.resume(id);
    await Promise.all(this.running.map((id) => this.kill(id)));
    this.#network.close();
  }

  #tell(id: number, command: ReplicaCommand): void {
    const { child } = this.#processes.get(id) ?? {};
    // It may have ended a moment ago.
    if (child?.connected === true) child.send(command, () => undefined);
  }

  #spawn(id: number): Process {
    const orders: ReplicaOrders = {
      file: this.#files.pathOf(id),
      routes: this.#network.routesOf(id),
      lies: this.#settings.liars[id] ?? null,
      ...this.#settings,
    };
    const [execPath, ...execArgv] = [...this.#network.prefixOf(id), process.execPath];
    const child = fork(replica, [JSON.stringify(orders)], {
      execPath: execPath!,
      execArgv,
      stdio: ["ignore", "inherit", "inherit", "ipc"],
    });
    let serves = (): void => {};
    const serving = new Promise<void>((resolve) => {
      serves = resolve;
    });
    child.on("message", (line: ReplicaReportLine) => {
      if (line.kind === "serving") serves();
      else this.#hear(id, line);
    });
    const ended = new Promise<End>((resolve) => {
      child.once("exit", (code, signal) => {
        this.#processes.delete(id);
        this.#standings.delete(id);
        this.sessions.forget(id);
        this.#tally.ended(id, { code, signal });
        resolve({ code, signal });
      });
    });
    const started: Process = { child, ended, serving, isPaused: false };
    this.#processes.set(id, started);
    return started;
  }

  #hear(id: number, line: ReplicaReportLine): void {
    if (line.kind === "session") return this.sessions.hear(id, line.peer, line.isOpen);
    if (line.kind !== "standing") return this.#tally.report(id, line);
    // Reports may arrive after the end of the process.
    if (!this.#processes.has(id)) return;
    this.#standings.set(id, line.standing);
    if (line.standing.role === "leader") this.#tally.leads(id, line.standing.term);
  }
}
