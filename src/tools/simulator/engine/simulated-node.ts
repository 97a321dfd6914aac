import {
  type DiskImage,
  decode,
  encode,
  type NodeHost,
  type NodeId,
  NodeMachine,
  type Output,
  OutputGate,
  type Program,
} from "../../../model/index.ts";
import type { Behaviour } from "../faults/fault.ts";
import type { SettleItem, SyncItem } from "./agenda.ts";
import type { NodeClock } from "./node-clock.ts";
import { SimulatedDisk } from "./simulated-disk.ts";
import type { SimulatedFiles } from "./simulated-files.ts";
import type { SimulatedSpace } from "./simulated-space.ts";

/** Checks that protocols obey the rules of the programming model. */
export interface Laws {
  /** Detects hidden state by rebuilding each node from its state and its disk before every event. */
  readonly rebuild: boolean;
  /** Detects aliasing by freezing every value that is sent, indicated or written. Also copies what `init` returns. */
  readonly freeze: boolean;
}

/** What the engine needs of the code that a node runs. */
export type Machine = Pick<
  NodeMachine,
  "boot" | "deliver" | "request" | "fire" | "durable" | "settle" | "at" | "volatile" | "changed" | "disk" | "instances"
>;

/**
 * Creates a copy of a node's stack. Its writes are durable at once, and its timers take `timerFactor` times as long.
 */
export type CopyOfNode = (emit: (output: Output) => void, timerFactor: number) => NodeMachine;

export interface NodeOptions {
  readonly id: NodeId;
  readonly name: string;
  readonly program: Program;
  readonly host: NodeHost;
  readonly nodes: readonly NodeId[];
  readonly clock: NodeClock;
  readonly laws: Laws;
  readonly emit: (output: Output) => void;
}

/** One simulated node: its protocol stack, disk and clock, and the faults that currently affect it. */
export class SimulatedNode {
  readonly id: NodeId;
  readonly name: string;
  readonly clock: NodeClock;
  readonly disk: SimulatedDisk = new SimulatedDisk();
  machine: Machine;
  gate: OutputGate;
  up = true;
  /** It joins late and has not booted yet. */
  awaitsFirstBoot = false;
  /** It is down and will never recover. */
  stopped = false;
  /** It left as planned, which does not count as a failure. */
  hasLeft = false;
  /** It can send but will never receive again. */
  deaf = false;
  everCrashed = false;
  /** If it is down when the fault window ends, it is among the `f` nodes that never recover. */
  shouldStayDown = false;
  /** Agenda items that are reused throughout an incarnation, to avoid allocations. */
  syncItem: SyncItem = { kind: "sync", node: 0, incarnation: 0 };
  settleItem: SettleItem = { kind: "settle", node: 0, incarnation: 0 };
  incarnation = 0;
  pausedUntil = 0;
  /** True for a black box, whose kernel still gets its inputs during a pause. */
  pausesItself = false;
  slowdown = 1;
  diskSlowdown = 1;
  diskFull = false;
  /** The node's disk space. Null unless the scenario sets `lastingFullDisks`. */
  space: SimulatedSpace | null = null;
  /** True if a write did not fit on the full disk. That write and all later ones wait for space. */
  awaitsSpace = false;
  /** The node's files, created when a module first asks for them. */
  files: SimulatedFiles | null = null;
  /** Reads of its files fail, or return a flipped bit. */
  hasBadReads = false;
  /** The current step has met a storage error, which ends the incarnation. */
  hasStorageFailed = false;
  /** The most recent restore of its disk from a copy. */
  lastRestore: readonly [copiedAtUs: number, restoredAtUs: number] | null = null;
  settleScheduled = false;
  /** Number of outputs that it may still emit before it crashes; -1 if no crash is pending. */
  outputsLeft = -1;
  /** How it misbehaves if it is Byzantine; null otherwise. */
  behaviour: Behaviour | null = null;
  syncs = 0;
  readonly draws: Map<string, number> = new Map();
  readonly #program: Program;
  readonly #host: NodeHost;
  readonly #nodes: readonly NodeId[];
  readonly #laws: Laws;
  readonly #emit: (output: Output) => void;

  constructor({ id, name, program, host, nodes, clock, laws, emit }: NodeOptions) {
    this.id = id;
    this.name = name;
    this.clock = clock;
    this.#program = program;
    this.#host = host;
    this.#nodes = nodes;
    this.#laws = laws;
    this.#emit = emit;
    this.gate = new OutputGate(emit);
    this.#makeItems();
    this.machine = this.#createMachine(this.disk.seen, false);
  }

  /** Brings up a node that is down, because it crashed or because it joins late. */
  restart(): void {
    if (this.awaitsFirstBoot) this.up = true;
    else this.reboot();
    this.awaitsFirstBoot = false;
  }

  /** Starts a new incarnation from the contents of the disk. */
  reboot(): void {
    this.incarnation++;
    this.hasStorageFailed = false;
    this.up = true;
    this.outputsLeft = -1;
    this.settleScheduled = false;
    this.#makeItems();
    this.gate = new OutputGate(this.#emit);
    this.gate.advance(this.disk.position);
    this.machine = this.#createMachine(this.disk.seen, false);
  }

  /** Runs something else in place of the node's stack, until the node crashes. Call it before the boot. */
  replaceMachine(create: (copy: CopyOfNode, emit: (output: Output) => void) => Machine): void {
    const copy: CopyOfNode = (emit, timerFactor) => {
      const gate = new OutputGate(emit);
      const scaled = (ms: number): number => ms * timerFactor;
      const host: NodeHost = {
        ...this.#host,
        files: undefined,
        write: (_frame, position) => gate.advance(position),
        arm: (box, delay) =>
          this.#host.arm(
            box,
            typeof delay === "number" ? scaled(delay) : { from: scaled(delay.from), to: scaled(delay.to) },
          ),
      };
      return this.#createMachine(new Map(), false, host, gate);
    };
    this.machine = create(copy, this.#emit);
  }

  /** If `laws.rebuild` is on, recreates the stack from its serialized state and disk, which drops any hidden state. */
  rebuild(): void {
    const before = this.machine;
    if (!this.#laws.rebuild || !(before instanceof NodeMachine)) return;
    this.disk.seen = decode(encode(this.disk.seen)) as DiskImage;
    const machine = this.#createMachine(this.disk.seen, true);
    machine.restore(decode(encode(before.volatile())));
    for (const old of before.instances) {
      const renewed = machine.at(old.path);
      if (renewed === undefined) continue;
      renewed.touched = old.touched;
      for (const [key, box] of old.timers) {
        box.instance = renewed;
        renewed.timers.set(key, box);
      }
    }
    this.machine = machine;
  }

  #makeItems(): void {
    this.syncItem = { kind: "sync", node: this.id, incarnation: this.incarnation };
    this.settleItem = { kind: "settle", node: this.id, incarnation: this.incarnation };
  }

  #createMachine(seen: DiskImage, restoring: boolean, host = this.#host, gate = this.gate): NodeMachine {
    return new NodeMachine(this.#program, host, {
      self: this.id,
      nodes: this.#nodes,
      incarnation: this.incarnation,
      disk: seen,
      gate,
      freeze: this.#laws.freeze,
      restoring,
    });
  }
}
