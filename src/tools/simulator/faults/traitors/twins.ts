import {
  type Choices,
  equal,
  type Instance,
  type Message,
  type NodeId,
  type NodeMachine,
  type Output,
  type TimerBox,
} from "../../../../model/index.ts";
import type { CopyOfNode, Machine } from "../../engine/simulated-node.ts";
import type { Call } from "../../scenario/scenario.ts";
import type { RoundFaults } from "../rounds/round-faults.ts";
import type { Twin } from "../rounds/round-plan.ts";

/** The alternatives for which twins a peer is connected to, as a mask with one bit for each twin. */
const connections: readonly number[] = [0b11, 0b01, 0b10, 0b01, 0b10];
/** The alternatives for the length of a period, in received messages. Each period reassigns the peers to the twins. */
const periodLengths: readonly number[] = [Infinity, 12, 30, 80, 200];
/** The second twin's timers may run too fast, so that this twin suspects leaders and times out early. */
const timerFactors: readonly number[] = [1, 1, 0.5, 0.25];

/** What twins need from their run. */
export interface TwinsSite {
  readonly self: NodeId;
  readonly choices: Choices;
  /** The calls of all clients. */
  readonly calls: readonly Call[];
  readonly emit: (output: Output) => void;
  /** If the run draws its faults for each round, they decide the connections. */
  readonly rounds: RoundFaults | null;
  readonly note: (text: string) => void;
  /** These three only add to the trace, and leave the hash of the run alone. */
  readonly remark: (text: string, data: readonly unknown[]) => void;
  readonly nameSend: (message: Message, twin: number) => void;
  readonly nameTimeout: (twin: number) => void;
}

/**
 * A traitor that consists of two correct copies of a process, with one identity and one key. Each copy is connected to
 * a subset of the other processes, and the subsets change during the run. Neither copy knows what the other has
 * signed, so together they equivocate, vote twice and forget their locks, in messages that pass every check.
 *
 * Source: Bano et al. 2021, Twins: BFT Systems Made Robust.
 */
export class Twins implements Machine {
  readonly #site: TwinsSite;
  readonly #twins: readonly [NodeMachine, NodeMachine];
  readonly #periodLength: number;
  /** For each message that the node sent to itself, the twin that sent it. Only that twin receives it. */
  readonly #senders = new WeakMap<Message, NodeMachine>();
  readonly #connections = new Map<NodeId, number>();
  #received = 0;
  #requests = 0;

  constructor(site: TwinsSite, copy: CopyOfNode) {
    const { choices, self } = site;
    this.#site = site;
    this.#periodLength = periodLengths[choices.below("twins", self, 0, periodLengths.length)]!;
    // A twin that runs ahead would miss the rounds in which it is to speak.
    const factors = site.rounds === null ? timerFactors : [1];
    const timerFactor = factors[choices.below("twins", self, 1, factors.length)]!;
    this.#twins = [copy((output) => this.#emit(0, output), 1), copy((output) => this.#emit(1, output), timerFactor)];
  }

  get disk(): NodeMachine["disk"] {
    return this.#twins[0].disk;
  }

  boot(): void {
    for (const twin of this.#twins) twin.boot();
  }

  deliver(message: Message): boolean {
    const sender = this.#senders.get(message);
    if (sender !== undefined) return sender.deliver(message);
    this.#received++;
    if (this.#received % this.#periodLength === 0) this.#connections.clear();
    const receivers = this.#twins.filter(
      (_, twin) => this.#site.rounds?.twinReceives(twin as Twin, message) ?? this.#isConnected(twin, message.from),
    );
    return receivers.map((twin) => twin.deliver(message)).includes(true);
  }

  /** The second twin may get the arguments of another client call, so that the twins propose different values. */
  request(name: string, args: readonly unknown[]): void {
    const { choices, self, calls } = this.#site;
    const others = calls.filter(({ request }) => request === name);
    const other = others[choices.below("call of a twin", self, this.#requests++, others.length + 1) - 1];
    if (other !== undefined && !equal(other.args, args)) this.#site.remark(`twin 2 instead gets ${name}`, other.args);
    this.#twins[0].request(name, args);
    this.#twins[1].request(name, other?.args ?? args);
  }

  fire(box: TimerBox): void {
    const owner = this.#ownerOf(box.instance);
    if (owner === undefined) return;
    this.#site.nameTimeout(this.#twins.indexOf(owner) + 1);
    owner.fire(box);
  }

  durable(instance: Instance, name: string, args: readonly unknown[]): void {
    this.#ownerOf(instance)?.durable(instance, name, args);
  }

  settle(): void {
    for (const twin of this.#twins) twin.settle();
  }

  at(path: string): Instance | undefined {
    return this.#twins[0].at(path);
  }

  /** Traces show the state of the first twin. */
  volatile(): unknown {
    return this.#twins[0].volatile();
  }

  get instances(): NodeMachine["instances"] {
    return this.#twins[0].instances;
  }

  changed(look: (path: string, state: object) => void): void {
    for (const twin of this.#twins) twin.changed(look);
  }

  #ownerOf(instance: Instance): NodeMachine | undefined {
    return this.#twins.find((twin) => twin.at(instance.path) === instance);
  }

  #isConnected(twin: number, peer: NodeId): boolean {
    const { choices, self } = this.#site;
    const period = Math.floor(this.#received / this.#periodLength);
    const connection = this.#connections.getOrInsertComputed(
      peer,
      () => connections[choices.below("side of a twin", (self << 10) + peer, period, connections.length)]!,
    );
    return (connection & (1 << twin)) !== 0;
  }

  #sends(twin: Twin, message: Message): boolean {
    return this.#site.rounds?.twinSends(twin, message, this.#site.note) ?? this.#isConnected(twin, message.to);
  }

  #emit(twin: Twin, output: Output): void {
    if (output.kind === "answer" && twin === 1) return;
    if (output.kind === "message" && output.to === this.#site.self) this.#senders.set(output, this.#twins[twin]);
    else if (output.kind === "message" && !this.#sends(twin, output)) return;
    if (output.kind === "message") this.#site.nameSend(output, twin + 1);
    this.#site.emit(output);
  }
}
