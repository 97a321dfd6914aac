import {
  activities,
  activity,
  applyFrame,
  assert,
  type Choices,
  clone,
  copyImage,
  type Delay,
  type DiskImage,
  type Frame,
  freeze,
  type Message,
  type NodeMachine,
  type Output,
  type Program,
  type TimerBox,
  timerBox,
} from "../../../model/index.ts";
import type { HandlerWitness, WitnessedHost } from "../../../model/runtime/handler-witness.ts";
import { type Script, signSymbolically, verifySymbolically } from "../../simulator/index.ts";
import type { ArmedTimer, CarriedMessage, ClientImage, Effect, NodeEvent, NodeImage } from "../states/node-image.ts";
import type { EagerSync } from "./eager-sync.ts";
import { StepGate } from "./step-gate.ts";
import { StepMachine } from "./step-machine.ts";
import { type FrameRules, withoutRedundantFrames } from "./unsynced-frames.ts";

/** The peers that a process knows at boot, and whether it joins late or leaves. */
export interface Membership {
  readonly knows: readonly number[];
  readonly joins: boolean;
  readonly leaves: boolean;
}

/** How a search runs the nodes. */
export interface StepOptions extends FrameRules {
  readonly programs: readonly Program[];
  readonly nodes: readonly number[];
  /** By process. */
  readonly memberships: readonly Membership[];
  /** Every script of every workload that is explored, by number. */
  readonly scripts: readonly Script[];
  /**
   * `at once`: writes are durable at the end of their step. `later`: each sync is an event, which a crash may precede.
   */
  readonly sync: "at once" | "later";
  readonly eager: EagerSync;
  /**
   * `at once`: a step includes the durability notices and `settle` calls that it causes. `later`: they are separate
   * events.
   */
  readonly settles: "at once" | "later";
  /** Whether timers are ordered by their delays. Otherwise any armed timer may fire. */
  readonly ordersTimers: boolean;
  /** Whether a crashed node may recover. */
  readonly recovers: boolean;
  /** Whether to report requests and indications at the ports inside a node. */
  readonly looksInside: boolean;
  /** Whether to report notes and disk writes, for a trace. */
  readonly narrates: boolean;
  readonly witness: HandlerWitness;
}

/** Thrown when a module reads a clock, which a search does not have. */
export class NoClock {
  readonly text: string;

  constructor(node: number) {
    this.text = `process ${node} reads its clock, but exhaustive search has no clock`;
  }
}

/** The maximum number of durability notices and `settle` calls within one step. */
const turnsMax = 1_000;

const timerKeyOf = (path: string, box: TimerBox): string => `${path}\n${box.key}`;
const byKey = ([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number =>
  a < b ? -1 : a > b ? 1 : 0;

/** Runs one step of one node: restores a `NodeMachine` from an image, handles the event, and returns the new image. */
export class NodeStep {
  readonly effects: Effect[] = [];
  /** Whether the top module has written to disk or indicated something. */
  topActed = false;
  readonly #options: StepOptions;
  readonly #before: NodeImage;
  readonly #choices: Choices;
  readonly #gate: StepGate = new StepGate((output) => this.#leave(output));
  readonly #timers = new Map<string, ArmedTimer>();
  readonly #notices: { path: string; name: string; args: readonly unknown[] }[];
  readonly #clients: { script: number; next: number; waits: boolean }[];
  readonly #frames: Frame[];
  readonly #durable: DiskImage;
  #synced = 0;
  #draws = 0;

  /** @param before The step mutates this image, so pass a private copy. */
  constructor(options: StepOptions, before: NodeImage, choices: Choices) {
    this.#options = options;
    this.#before = before;
    this.#choices = choices;
    this.#notices = [...before.notices];
    this.#clients = before.clients.map(({ script, next, waits }) => ({ script, next, waits }));
    this.#frames = [...before.frames];
    this.#durable = before.durable;
  }

  /** Handles an event and returns the new image. Exceptions of the protocol propagate. */
  run(event: NodeEvent): NodeImage {
    activity.word[0] = activities.handler;
    try {
      return this.#run(event);
    } finally {
      activity.word[0] = activities.none;
      // Many short steps between two checks of the clock must not pass for a handler that loops.
      activity.beat();
    }
  }

  /** Creates the node's modules, and runs no handler. Throws if they don't fit together. */
  assemble(): void {
    this.#make(0, new Map());
  }

  #run(event: NodeEvent): NodeImage {
    if (event.kind === "crash") return this.#crash(event.kept, event.torn, this.#options.recovers);
    if (event.kind === "leave") return this.#crash(0, 0, false);
    if (event.kind === "recover") return this.#boot(this.#before.incarnation + 1);
    if (event.kind === "boot" || event.kind === "join") return this.#boot(0);
    const machine = this.#revive();
    this.#happen(machine, event);
    this.#finish(machine);
    if (this.#before.frames.length === 0)
      while (this.#frames.length > 0 && this.#options.eager.claims(machine.self)) this.#sync();
    return this.#after(machine);
  }

  /** With `settles: "at once"`, delivers durability notices and `settle` calls until the node is idle. */
  #finish(machine: NodeMachine): void {
    if (this.#options.settles === "later") return;
    for (let turns = 0; turns < turnsMax; turns++) {
      if (this.#notices.length > 0) this.#notice(machine);
      else if ((machine.volatile() as Volatile).settling.length > 0) machine.settle();
      else return;
    }
    throw new Error("a process keeps writing or batching without new input and never becomes idle");
  }

  #happen(
    machine: NodeMachine,
    event: Exclude<NodeEvent, { kind: "crash" | "recover" | "boot" | "join" | "leave" }>,
  ): void {
    switch (event.kind) {
      case "deliver":
        machine.deliver(messageOf(freeze(event.message)));
        return;
      case "timer":
        return this.#fire(machine, event);
      case "call":
        return this.#call(machine, event.client);
      case "sync":
        return this.#sync();
      case "settle":
        return machine.settle();
      case "notice":
        return this.#notice(machine);
    }
  }

  // --- restoring and saving the machine ---

  #make(incarnation: number, seen: DiskImage): NodeMachine {
    const { node } = this.#before;
    const machine = new StepMachine(this.#options.programs[node]!, this.#host(), {
      self: node,
      nodes: this.#options.memberships[node]!.knows,
      incarnation,
      disk: frozen(seen),
      gate: this.#gate,
      freeze: true,
    });
    machine.eager = this.#options.eager;
    return machine;
  }

  #revive(): NodeMachine {
    const { volatile, incarnation, life, held, timers } = this.#before;
    assert(life === "up", "only a node that is up takes an event");
    const seen = copyImage(this.#durable);
    for (const frame of this.#frames) applyFrame(seen, frame);
    const machine = this.#make(incarnation, seen);
    machine.restore(volatile);
    for (const { path, name, args, from, to } of timers) {
      const instance = machine.at(path);
      assert(instance !== undefined, `a timer of ${path} outlived its module`);
      const box = timerBox(instance, name, args);
      box.armed = true;
      this.#timers.set(timerKeyOf(path, box), { path, name, args, from, to });
    }
    for (const { after, output } of held) {
      if (output.kind === "message") this.#gate.pass(messageOf(output.message), after);
      else if (output.kind === "answer")
        this.#gate.pass({ kind: "answer", name: output.name, args: output.args, event: 0 }, after);
      else {
        const { path, name, args } = output.notice;
        const instance = machine.at(path);
        if (instance !== undefined) this.#gate.pass({ kind: "durable", instance, name, args }, after);
      }
    }
    return machine;
  }

  #after(machine: NodeMachine): NodeImage {
    const timers = [...this.#timers];
    // If delays are ignored, sort the timers, so that states that differ only in the order of arming are equal.
    if (!this.#options.ordersTimers) timers.sort(byKey);
    const image: NodeImage = {
      node: machine.self,
      incarnation: machine.incarnation,
      life: "up",
      volatile: relative(machine.volatile() as Volatile, this.#synced),
      durable: this.#durable,
      frames: this.#frames,
      held: this.#gate.waiting.map(({ output, after }) => ({ after: after - this.#synced, output: heldOf(output) })),
      timers: timers.map(([, timer]) => timer),
      notices: this.#notices,
      clients: this.#clients,
    };
    const { image: reduced, released } = withoutRedundantFrames(image, this.#options);
    if (released.length > 0 && this.#options.narrates) this.effects.push({ kind: "disk", name: "sync", data: 1 });
    for (const message of released) this.effects.push({ kind: "send", message });
    return reduced;
  }

  // --- events ---

  #boot(incarnation: number): NodeImage {
    const machine = this.#make(incarnation, copyImage(this.#durable));
    machine.boot();
    this.#finish(machine);
    return this.#after(machine);
  }

  #fire(machine: NodeMachine, { path, name, args }: Extract<NodeEvent, { kind: "timer" }>): void {
    const instance = machine.at(path);
    assert(instance !== undefined, `a timer of ${path} outlived its module`);
    const box = timerBox(instance, name, args);
    box.armed = false;
    this.#timers.delete(timerKeyOf(path, box));
    machine.fire(box);
  }

  #call(machine: NodeMachine, at: number): void {
    const client = this.#clients[at]!;
    const call = this.#options.scripts[client.script]!.calls[client.next]!;
    client.next++;
    client.waits = call.until !== undefined;
    machine.request(call.request, call.args);
  }

  #sync(): void {
    applyFrame(this.#durable, this.#frames.shift()!);
    this.#synced++;
    if (this.#options.narrates) this.effects.push({ kind: "disk", name: "sync", data: this.#synced });
    this.#gate.advance(this.#synced);
  }

  #notice(machine: NodeMachine): void {
    const { path, name, args } = this.#notices.shift()!;
    const instance = machine.at(path);
    if (instance !== undefined) machine.durable(instance, name, args);
  }

  /** Outstanding calls never return. A client continues after the recovery only if its script has `resumes`. */
  #crash(kept: number, torn: number, recovers: boolean): NodeImage {
    const { node, incarnation } = this.#before;
    const { scripts } = this.#options;
    for (const frame of this.#frames.slice(0, kept)) applyFrame(this.#durable, frame);
    if (torn > 0) applyFrame(this.#durable, this.#frames[kept]!.slice(0, torn));
    const clients = this.#clients.map(({ script, next }): ClientImage => {
      const { calls, resumes } = scripts[script]!;
      return { script, next: recovers && resumes === true ? next : calls.length, waits: false };
    });
    return {
      node,
      incarnation,
      life: recovers ? "down" : "stopped",
      volatile: null,
      // Drop the disk of a node that never recovers, so that states that differ only in that disk are equal.
      durable: recovers ? this.#durable : new Map(),
      frames: [],
      held: [],
      timers: [],
      notices: [],
      clients,
    };
  }

  // --- outputs ---

  #leave(output: Output): void {
    if (output.kind === "message") this.effects.push({ kind: "send", message: carriedOf(output) });
    else if (output.kind === "durable")
      this.#notices.push({ path: output.instance.path, name: output.name, args: output.args });
    else {
      this.effects.push({ kind: "answer", name: output.name, args: output.args });
      this.topActed = true;
      this.#answered(output.name);
    }
  }

  #answered(name: string): void {
    for (const client of this.#clients) {
      if (!client.waits) continue;
      const call = this.#options.scripts[client.script]!.calls[client.next - 1]!;
      if (call.until?.includes(name) === true) client.waits = false;
    }
  }

  #write(frame: Frame, position: number): void {
    if (this.#options.narrates) this.effects.push({ kind: "disk", name: "write", data: frame });
    this.topActed ||= frame.some(({ path }) => path === "");
    // Clone the frame, because the module may mutate the written value later.
    this.#frames.push(clone(frame));
    if (this.#options.sync === "later") return;
    applyFrame(this.#durable, this.#frames.shift()!);
    this.#synced = position;
    this.#gate.advance(position);
  }

  #arm(box: TimerBox, delay: Delay): void {
    box.armed = true;
    const { path } = box.instance;
    const key = timerKeyOf(path, box);
    const { from, to } = typeof delay === "number" ? { from: delay, to: delay } : delay;
    const orders = this.#options.ordersTimers;
    // Rearming moves a timer to the end: timers with equal deadlines fire in the order in which they were set.
    this.#timers.delete(key);
    this.#timers.set(key, { path, name: box.name, args: box.args, from: orders ? from : 0, to: orders ? to : 0 });
  }

  #host(): WitnessedHost {
    const { node } = this.#before;
    const { looksInside, narrates, witness } = this.#options;
    return {
      witness,
      write: (frame, position) => this.#write(frame, position),
      arm: (box, delay) => this.#arm(box, delay),
      disarm: (box) => {
        box.armed = false;
        this.#timers.delete(timerKeyOf(box.instance.path, box));
      },
      wantSettled: () => undefined,
      clock: () => {
        throw new NoClock(node);
      },
      random: (path, name, below) => this.#choices.below(`${path}/${name}`, node, this.#draws++, below),
      sign: (body) => signSymbolically(node, body),
      verify: verifySymbolically,
      note: narrates
        ? (path, text, detail) => void this.effects.push({ kind: "note", path, name: text, args: detail })
        : undefined,
      observe: looksInside
        ? (kind, path, name, args) => void (path === "" || this.effects.push({ kind, path, name, args }))
        : undefined,
    };
  }
}

/** The fields of a machine's volatile state that a search reads. */
export interface Volatile {
  readonly settling: readonly string[];
  readonly positions: readonly (readonly [number, number])[];
  readonly issued: number;
}

/**
 * Makes write positions relative to the durable position. Positions that are already durable all become 0, because no
 * output waits for them.
 */
const relative = (volatile: Volatile, synced: number): Volatile => ({
  ...volatile,
  positions: volatile.positions.map(([record, log]) => [Math.max(0, record - synced), Math.max(0, log - synced)]),
  issued: volatile.issued - synced,
});

/** A written value is frozen, as in a run. Otherwise a change in place would pass for a durable write. */
const frozen = (disk: DiskImage): DiskImage => {
  for (const { records, logs } of disk.values()) {
    for (const value of records.values()) freeze(value);
    for (const { entries } of logs.values()) for (const entry of entries) freeze(entry);
  }
  return disk;
};

const carriedOf = ({ from, to, channel, keys, body }: Message): CarriedMessage => ({ from, to, channel, keys, body });

const messageOf = ({ from, to, channel, keys, body }: CarriedMessage): Message => ({
  kind: "message",
  from,
  to,
  channel,
  keys,
  body,
  due: 0,
  order: 0,
  event: 0,
});

const heldOf = (output: Output): NodeImage["held"][number]["output"] => {
  if (output.kind === "message") return { kind: "message", message: carriedOf(output) };
  if (output.kind === "answer") return { kind: "answer", name: output.name, args: output.args };
  const { instance, name, args } = output;
  return { kind: "durable", notice: { path: instance.path, name, args } };
};
