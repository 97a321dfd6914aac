import { join } from "node:path";
import type { ProcessEnd } from "../child-processes/supervised-process.ts";
import { Client, NodeRequestError, type Request } from "./client.ts";
import { bodyOf, envelopeOf } from "./envelope.ts";
import { exactText } from "./exact-json.ts";
import type { PlannedFault } from "./fault-plan.ts";
import { Journal } from "./journal.ts";
import { delayedLengthMax, type Endpoint, Network, type NetworkObserver } from "./network.ts";
import { NodeLog } from "./node-log.ts";
import { megabytes, type NodeContext, NodeProcess } from "./node-process.ts";
import { Scheduler } from "./scheduler.ts";
import { Services, serviceNames, storedLengthMax } from "./services.ts";
import type { FaultKind, TestSettings } from "./settings.ts";

const initTimeoutMs = 10_000;
const flushLogsEveryMs = 500;

/** A node broke the protocol, which ends the run. */
export interface NodeFailure {
  readonly node: string;
  readonly sentence: string;
  readonly end?: ProcessEnd | undefined;
  readonly stdout: readonly string[];
  readonly stderr: readonly string[];
}

export interface ClusterOptions extends Pick<NetworkObserver, "onSend" | "onReceive">, Pick<NodeContext, "onLog"> {
  /** The marker of a `Supervisor`. */
  readonly marker: string;
  readonly logFolder: string;
  /** The working directory of the nodes. */
  readonly workFolder: string;
  /** What each node receives after `init`. */
  readonly setup: Request | undefined;
  onFailure(failure: NodeFailure): void;
}

/** The nodes, services and clients of a run, and the network between them. */
export class Cluster {
  readonly scheduler: Scheduler = new Scheduler();
  readonly journal: Journal = new Journal(() => this.scheduler.now);
  readonly network: Network;
  readonly services: Services;
  /** At least one for each node, in the order of the nodes. */
  readonly clients: readonly Client[];
  /** How often each kind of fault was injected. */
  readonly injected: { [Kind in FaultKind]: number } = { partition: 0, kill: 0, pause: 0 };
  readonly #nodes: readonly NodeProcess[];
  readonly #logs: readonly NodeLog[];
  readonly #options: ClusterOptions;
  /** For each node, its latest setup. */
  readonly #setups = new Map<NodeProcess, Promise<void>>();

  constructor(settings: TestSettings, options: ClusterOptions) {
    const { nodes, concurrency, command, args } = settings;
    const { marker, workFolder, logFolder, onSend, onReceive, onLog } = options;
    const onOverflow = (): void => this.#blameFlood(`${megabytes(delayedLengthMax)} of messages are in flight`);
    this.#options = options;
    this.network = new Network(settings, this.scheduler, this.journal, { onOverflow, onSend, onReceive });
    this.services = new Services(settings.seed);
    const context: NodeContext = {
      program: { marker, command, args, cwd: workFolder },
      network: this.network,
      journal: this.journal,
      onLog,
      onFailure: (node, predicate, end) => this.#fail(node, predicate, end),
      onBacklog: (node, predicate) => this.#blameFlood(`${node.name} ${predicate}`),
    };
    this.#logs = nodes.map((name) => new NodeLog(join(logFolder, `${name}.log`)));
    this.#nodes = nodes.map((name, at) => new NodeProcess(name, context, this.#logs[at]!));
    this.clients = Array.from(
      { length: Math.max(concurrency, nodes.length) },
      (_, at) => new Client(`c${at}`, nodes[at % nodes.length]!, this.network, this.scheduler),
    );
    for (const node of this.#nodes) this.network.attach(node.name, node);
    for (const name of serviceNames) this.network.attach(name, this.#service(name));
    for (const client of this.clients) this.network.attach(client.name, client);
  }

  /** Starts the nodes. As in Maelstrom, all have answered `init` before any receives its next request. */
  async start(): Promise<void> {
    this.#flushLogs();
    for (const node of this.#nodes) node.start();
    await Promise.all(this.#nodes.map((node) => this.#ask(node, this.#initOf(node))));
    await Promise.all(this.#nodes.map((node) => this.#finishSetup(node)));
  }

  /** Whether a client may call its node. A restarted node must not receive calls until it has been set up again. */
  canCall({ node }: Client): boolean {
    return !this.#nodes.find(({ name }) => name === node)!.isRestarting;
  }

  begin(fault: PlannedFault): void {
    if (fault.kind === "partition") this.network.partition(fault.cuts);
    const hit = this.#victimsOf(fault).filter((node) => (fault.kind === "kill" ? node.crash() : node.setPaused(true)));
    if (fault.kind === "partition" || hit.length > 0) this.injected[fault.kind]++;
  }

  end(fault: PlannedFault): void {
    if (fault.kind === "partition") this.network.partition([]);
    for (const node of this.#victimsOf(fault)) {
      if (fault.kind === "pause") node.setPaused(false);
      else this.#restart(node);
    }
  }

  /** Ends all faults, and waits until every node is set up. */
  async heal(): Promise<void> {
    this.network.heal();
    for (const node of this.#nodes) {
      node.setPaused(false);
      this.#restart(node);
    }
    await Promise.all(this.#setups.values());
  }

  async stop(): Promise<void> {
    this.scheduler.stop();
    await Promise.all(this.#nodes.map((node) => node.stop()));
    for (const log of this.#logs) log.close();
  }

  #victimsOf(fault: PlannedFault): readonly NodeProcess[] {
    return fault.kind === "partition" ? [] : this.#nodes.filter(({ name }) => fault.nodes.includes(name));
  }

  #restart(node: NodeProcess): void {
    if (!node.isDown) return;
    node.start();
    const setUp = async (): Promise<void> => {
      if (await this.#ask(node, this.#initOf(node))) await this.#finishSetup(node);
    };
    this.#setups.set(node, setUp());
  }

  #initOf({ name }: NodeProcess): Request {
    const body = { type: "init", node_id: name, node_ids: this.#nodes.map((node) => node.name) };
    return { body, timeoutMs: initTimeoutMs };
  }

  async #finishSetup(node: NodeProcess): Promise<void> {
    const { setup } = this.#options;
    if (setup === undefined || (await this.#ask(node, setup))) node.markReady();
  }

  /** Sends a request that must succeed, unless the node is killed meanwhile. Returns whether the setup can go on. */
  async #ask(node: NodeProcess, request: Request): Promise<boolean> {
    const { incarnation } = node;
    const isCurrent = (): boolean => node.incarnation === incarnation && !node.isDown;
    try {
      await this.clients[this.#nodes.indexOf(node)]!.request(request);
      return isCurrent();
    } catch (thrown) {
      if (!(thrown instanceof NodeRequestError)) throw thrown;
      const remedy = thrown.isSilent
        ? " Read standard input line by line, end each reply with a newline, and flush it."
        : "";
      if (isCurrent()) this.#fail(node, `${thrown.message}.${remedy}`);
      return false;
    }
  }

  #service(name: string): Endpoint {
    return {
      role: "service",
      receive: (message, _id, event) => {
        // Ignore messages from services, which would otherwise answer each other's errors forever.
        if (serviceNames.includes(message.src)) return;
        const request = bodyOf(message);
        const { body, newest } = this.services.answer(name, message.src, request);
        if (newest !== undefined) {
          const text = `stale: the newest value of ${exactText(request["key"] ?? null)} is ${newest}`;
          this.journal.add({ kind: "note", node: name, cause: event, name: text.slice(0, 200) });
        }
        const reply = envelopeOf(name, message.src, { ...body, in_reply_to: request["msg_id"] });
        this.network.send(name, reply, event, newest !== undefined);
        if (this.services.storedLength > storedLengthMax)
          this.#blameFlood(`The services hold more than ${megabytes(storedLengthMax)}`);
      },
    };
  }

  #flushLogs(): void {
    for (const log of this.#logs) log.flush();
    this.scheduler.after(flushLogsEveryMs, () => this.#flushLogs());
  }

  #blameFlood(limit: string): void {
    const loudest = this.#nodes.reduce((most, node) => (node.sentLength > most.sentLength ? node : most));
    const sentence = `${limit}, and ${loudest.name} has sent the most. Look for a loop that sends without waiting, or a node that has stopped reading.`;
    this.#report(loudest, sentence);
  }

  #fail(node: NodeProcess, predicate: string, end?: ProcessEnd): void {
    this.#report(node, `${node.name} ${predicate}`, end);
  }

  #report(node: NodeProcess, sentence: string, end?: ProcessEnd): void {
    const stdout = node.lastLines("stdout");
    const stderr = node.lastLines("stderr");
    // Stop the run, because events after the first failure say nothing about the program.
    this.scheduler.stop();
    for (const one of this.#nodes) void one.stop();
    this.#options.onFailure({ node: node.name, sentence, end, stdout, stderr });
  }
}
