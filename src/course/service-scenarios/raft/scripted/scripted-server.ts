import {
  applyFrame,
  assert,
  copyImage,
  type Delay,
  type DiskImage,
  type DurableNotice,
  type Frame,
  type LogImage,
  type NodeHost,
  type NodeId,
  NodeMachine,
  type Output,
  OutputGate,
  type Program,
  type TimerBox,
} from "../../../../model/index.ts";
import { type DiskLoss, lossRecord, worseLoss } from "../../../../model/runtime/disk-loss.ts";
import type { RaftState } from "../../../../service/consensus/raft/raft-state.ts";

/** An in-memory disk. The script controls when its writes become durable. */
export class ScriptedDisk {
  /** The disk's contents as the server reads them, including writes that are not durable yet. */
  seen: DiskImage = new Map();
  /** While the disk is stalled, writes become durable only when the script says so. */
  isStalled = false;
  #durable: DiskImage = new Map();
  #pending: { readonly frame: Frame; readonly position: number }[] = [];
  /** The durable writes, oldest first. */
  readonly #synced: Frame[] = [];
  #position = 0;

  /** The sequence number of the last write that is durable. */
  get position(): number {
    return this.#position;
  }

  /** The disk's contents that would survive a crash. */
  get durable(): DiskImage {
    return this.#durable;
  }

  /** The number of writes that are not durable yet. */
  get pending(): number {
    return this.#pending.length;
  }

  /** Queues a write for a later `sync`. A frame holds everything that the server wrote while it handled one event. */
  write(frame: Frame, position: number): void {
    this.#pending.push({ frame, position });
  }

  /** Makes the oldest `count` queued writes durable. Returns the sequence number of the last durable write. */
  sync(count: number = this.#pending.length): number {
    for (const { frame, position } of this.#pending.splice(0, count)) {
      applyFrame(this.#durable, frame);
      this.#synced.push(frame);
      this.#position = position;
    }
    return this.#position;
  }

  /** Discards the writes that are not durable. */
  crash(): void {
    this.#pending = [];
    this.seen = copyImage(this.#durable);
  }

  /**
   * Undoes the last `count` durable writes of a server that is down. Like a real host, it keeps the latest term and
   * vote, and records the loss.
   */
  lose(count: number, loss: DiskLoss): void {
    assert(count <= this.#synced.length, `the disk has only ${this.#synced.length} writes`);
    const records = this.#durable.get("")?.records;
    const kept = { termAndVote: records?.get("termAndVote"), [lossRecord]: worseLoss(loss, records?.get(lossRecord)) };
    this.#synced.length -= count;
    this.#durable = new Map();
    for (const frame of this.#synced) applyFrame(this.#durable, frame);
    for (const [name, value] of Object.entries(kept))
      if (value !== undefined) applyFrame(this.#durable, [{ kind: "set", path: "", name, value }]);
    this.crash();
  }
}

/** The callbacks through which a server reaches its cluster. */
export interface ClusterCallbacks {
  readonly onOutput: (server: ScriptedServer, output: Output) => void;
  readonly observe: (
    server: ScriptedServer,
    kind: "request" | "indication",
    path: string,
    name: string,
    args: readonly unknown[],
  ) => void;
  readonly note: (server: ScriptedServer, path: string, text: string, detail: readonly unknown[]) => void;
  readonly clockMs: () => number;
}

/** One server of a scripted cluster. It runs the real Raft code, but the script controls its disk and its timers. */
export class ScriptedServer {
  readonly id: NodeId;
  readonly name: string;
  readonly disk: ScriptedDisk = new ScriptedDisk();
  /** Notifications that a write has become durable, which the server has not handled yet. */
  readonly notices: DurableNotice[] = [];
  /** Timers that were set with a delay of 0. They fire as soon as the server has nothing else to do. */
  readonly dueAtOnce: Set<TimerBox> = new Set();
  machine: NodeMachine;
  gate: OutputGate;
  up = true;
  wantsSettled = false;
  incarnation = 0;
  readonly #program: Program;
  readonly #nodes: readonly NodeId[];
  readonly #cluster: ClusterCallbacks;

  constructor(id: NodeId, program: Program, nodes: readonly NodeId[], cluster: ClusterCallbacks) {
    this.id = id;
    this.name = `s${id + 1}`;
    this.#program = program;
    this.#nodes = nodes;
    this.#cluster = cluster;
    this.gate = this.#newGate();
    this.machine = this.#newMachine();
  }

  /** Raft's volatile state. */
  get state(): RaftState {
    return this.machine.at("")!.state as RaftState;
  }

  /** Raft's log, including entries that are not durable yet. */
  get log(): LogImage {
    return this.disk.seen.get("")?.logs.get("entries") ?? { first: 1, entries: [] };
  }

  /** Reads a named value from the disk, such as `termAndVote`. The value may not be durable yet. */
  record(name: string): unknown {
    return this.disk.seen.get("")?.records.get(name);
  }

  /** The timer with this name. Throws if it is not running. */
  timer(name: string): TimerBox {
    const box = this.machine.at("")!.timers.get(name);
    assert(box?.armed === true, `the ${name} timer of ${this.name} is not running`);
    return box;
  }

  /** Whether a timer is running. */
  isArmed(name: string): boolean {
    return this.machine.at("")!.timers.get(name)?.armed === true;
  }

  crash(): void {
    this.up = false;
    this.disk.crash();
    this.notices.length = 0;
    this.dueAtOnce.clear();
  }

  /** Restarts the server after a crash, with only the data that was durable. */
  recover(): void {
    this.up = true;
    this.incarnation++;
    this.wantsSettled = false;
    this.gate = this.#newGate();
    this.gate.advance(this.disk.position);
    this.machine = this.#newMachine();
  }

  #newGate(): OutputGate {
    return new OutputGate((output) => this.#cluster.onOutput(this, output));
  }

  #newMachine(): NodeMachine {
    return new NodeMachine(this.#program, this.#host(), {
      self: this.id,
      nodes: this.#nodes,
      incarnation: this.incarnation,
      disk: this.disk.seen,
      gate: this.gate,
      freeze: true,
    });
  }

  #host(): NodeHost {
    return {
      write: (frame, position) => this.disk.write(frame, position),
      arm: (box, delay) => this.#arm(box, delay),
      disarm: (box) => {
        box.armed = false;
        this.dueAtOnce.delete(box);
      },
      wantSettled: () => {
        this.wantsSettled = true;
      },
      clock: () => this.#cluster.clockMs(),
      random: () => 0,
      sign: (body) => ({ signer: this.id, body }),
      verify: () => true,
      note: (path, text, detail) => this.#cluster.note(this, path, text, detail),
      observe: (kind, path, name, args) => this.#cluster.observe(this, kind, path, name, args),
    };
  }

  #arm(box: TimerBox, delay: Delay): void {
    box.armed = true;
    if (delay === 0) this.dueAtOnce.add(box);
  }
}
