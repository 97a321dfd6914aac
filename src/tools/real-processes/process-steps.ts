import {
  ChannelTable,
  type Delay,
  type Frame,
  type Message,
  type NodeHost,
  NodeMachine,
  type Output,
  OutputGate,
  programOf,
  type TimerBox,
} from "../../model/index.ts";
import { EventHeap } from "../simulator/engine/event-heap.ts";
import { thrownText } from "../simulator/engine/exception-text.ts";
import type { RunInput } from "../simulator/engine/run-input.ts";
import { microseconds } from "../simulator/engine/virtual-time.ts";
import { signSymbolically, verifySymbolically } from "../simulator/faults/adversary.ts";
import type { Fault } from "../simulator/faults/fault.ts";
import { DelayedDisk } from "./delayed-disk.ts";
import { PlannedClock } from "./planned-clock.ts";
import type { Boot, Death, Input, Report, Trigger } from "./relay-protocol.ts";
import { lagUsMaxOf } from "./scaled-clock.ts";

/** What a process has to do at `dueUs`. */
export type Work =
  | Input
  | ({ readonly dueUs: number } & (
      | { readonly kind: "boot" | "settled" | "sync" }
      | { readonly kind: "own message"; readonly message: Message }
      | { readonly kind: "timer"; readonly box: TimerBox; readonly generation: number }
      | { readonly kind: "durable"; readonly notice: Extract<Output, { kind: "durable" }>; readonly step: number }
    ));

/** Runs the steps of one incarnation of a node in the order in which they are due, and reports each. */
export class ProcessSteps {
  readonly disk: DelayedDisk;
  readonly #input: RunInput;
  readonly #boot: Boot;
  readonly #report: (report: Report) => void;
  readonly #work = new EventHeap<Work>();
  readonly #clock: PlannedClock;
  readonly #gate = new OutputGate((output) => this.#emit(output));
  readonly #machine: NodeMachine;
  readonly #lagUsMax: number;
  readonly #draws = new Map<string, number>();
  /** The time of the current step. It never decreases. */
  #atUs: number;
  #step = -1;
  #wantsSettled = false;
  #crash: { outputsLeft: number; readonly leaves: boolean } | null = null;

  constructor(input: RunInput, boot: Boot, report: (report: Report) => void) {
    const { node: self, knows: nodes, incarnation, dueUs } = boot;
    this.#input = input;
    this.#boot = boot;
    this.#report = report;
    this.#atUs = dueUs;
    this.#lagUsMax = lagUsMaxOf(input);
    this.#clock = new PlannedClock(self, input, boot.plan);
    this.disk = new DelayedDisk(boot.logFile);
    // Channels are numbered in the order of all stacks, as in the relay.
    const channels = new ChannelTable();
    const program = input.setup.processes.map(({ stack }) => programOf(stack, channels))[self]!;
    const options = { self, nodes, incarnation, disk: this.disk.image, gate: this.#gate, freeze: true };
    this.#machine = new NodeMachine(program, this.#host(), options);
    this.add({ kind: "boot", dueUs });
  }

  get nextDueUs(): number {
    return this.#work.nextTime;
  }

  /** Defined once the process must crash. */
  get death(): Death | undefined {
    if (this.#crash?.outputsLeft !== 0) return undefined;
    return { kind: "death", atUs: this.#atUs, leaves: this.#crash.leaves, unsyncedFrames: this.disk.unsyncedFrames };
  }

  add(work: Work): void {
    // A late message must not come before the boot.
    this.#work.push(Math.max(work.dueUs, this.#boot.dueUs), work);
  }

  take(): Work {
    return this.#work.pop()!;
  }

  /** A report which promises that no later step has an earlier time. */
  progress(nowUs: number): Report {
    this.#atUs = Math.max(this.#atUs, Math.min(nowUs - this.#lagUsMax, this.nextDueUs));
    return { kind: "progress", atUs: this.#atUs, hasWork: this.#work.size > 0 };
  }

  handle(work: Work, nowUs: number): void {
    if (work.kind === "timer" && (!work.box.armed || work.box.generation !== work.generation)) return;
    const { dueUs } = work;
    this.#atUs = Math.max(this.#atUs, nowUs - dueUs <= this.#lagUsMax ? dueUs : nowUs);
    const step = this.#stepOf(work);
    if (step === undefined) return;
    this.#step++;
    this.#report({ kind: "begin", trigger: step.trigger, dueUs, atUs: this.#atUs, lagUs: nowUs - dueUs });
    try {
      step.run();
    } catch (thrown) {
      this.#report({ kind: "thrown", text: thrownText(thrown) });
    }
    this.#report({ kind: "end" });
  }

  #stepOf(work: Work): { readonly trigger: Trigger; readonly run: () => void } | undefined {
    const machine = this.#machine;
    switch (work.kind) {
      case "boot":
        return { trigger: { kind: "boot" }, run: () => machine.boot() };
      case "settled":
        this.#wantsSettled = false;
        return { trigger: { kind: "settled" }, run: () => machine.settle() };
      case "message": {
        const message = { ...work, to: this.#boot.node, due: 0, order: 0, event: 0 };
        return { trigger: { kind: "message", ticket: work.ticket }, run: () => machine.deliver(message) };
      }
      case "own message":
        return { trigger: { kind: "own message" }, run: () => machine.deliver(work.message) };
      case "call":
        return { trigger: { kind: "call", ticket: work.ticket }, run: () => machine.request(work.request, work.args) };
      case "timer": {
        const { box } = work;
        box.armed = false;
        const named = { path: box.instance.path, name: box.name, args: box.args };
        return { trigger: { kind: "timer", step: box.event, ...named }, run: () => machine.fire(box) };
      }
      case "durable": {
        const { instance, name, args } = work.notice;
        const trigger = { kind: "durable", step: work.step, path: instance.path, name, args } as const;
        return { trigger, run: () => machine.durable(instance, name, args) };
      }
      case "sync": {
        const position = this.disk.sync(work.dueUs);
        if (position === undefined) return undefined;
        return { trigger: { kind: "sync", position }, run: () => this.#gate.advance(position) };
      }
      case "crash":
        this.#crash = { outputsLeft: work.outputs, leaves: work.leaves };
        return undefined;
      case "heal":
        this.#crash = null;
        return undefined;
    }
  }

  #emit(output: Output): void {
    const dueUs = this.#atUs;
    if (output.kind === "durable") return this.add({ kind: "durable", notice: output, step: this.#step, dueUs });
    if (this.#crash?.outputsLeft === 0) return;
    if (this.#crash !== null) this.#crash.outputsLeft--;
    if (output.kind === "answer") return this.#report({ kind: "answer", name: output.name, args: output.args });
    const { to, channel, keys, body } = output;
    this.#report({ kind: "send", to, channel, keys, body });
    if (to === this.#boot.node) this.add({ kind: "own message", message: output, dueUs });
  }

  #host(): NodeHost {
    const { node } = this.#boot;
    return {
      write: (frame, position) => this.#write(frame, position),
      arm: (box, delay) => this.#arm(box, delay),
      disarm: (box) => {
        box.armed = false;
      },
      wantSettled: () => {
        const dueUs = this.#atUs + this.#input.dials.quantumMs * microseconds;
        if (!this.#wantsSettled) this.add({ kind: "settled", dueUs });
        this.#wantsSettled = true;
      },
      clock: (which) => this.#clock.read(which, this.#atUs),
      random: (path, name, below) => this.#draw(`${path}/${name}`, below),
      // Signatures are symbolic, so the relay's traitors can use every signature that they could have obtained, and no
      // other.
      sign: (body) => signSymbolically(node, body),
      verify: verifySymbolically,
      note: (path, name, args) => this.#report({ kind: "note", path, name, args }),
      observe: (kind, path, name, args) => {
        if (path !== "") this.#report({ kind, path, name, args });
      },
    };
  }

  /** Draws a random number. The first incarnation gets the same numbers as it would in the simulator. */
  #draw(name: string, below: number): number {
    const count = this.#draws.get(name) ?? this.#boot.incarnation << 20;
    this.#draws.set(name, count + 1);
    return this.#input.choices.below(name, this.#boot.node, count, below);
  }

  #write(frame: Frame, position: number): void {
    const { syncMsMin, syncMsMax } = this.#input.dials;
    this.#report({ kind: "write", frame });
    const usualUs = (syncMsMin + ((syncMsMax - syncMsMin) * this.#draw("sync", 1024)) / 1024) * microseconds;
    const { factor, until } = this.#slowness("slow-disk");
    const doneUs = Math.min(this.#atUs + usualUs * factor, (until + syncMsMax) * microseconds);
    this.add({ kind: "sync", dueUs: this.disk.add(frame, position, Math.floor(doneUs)) });
  }

  #arm(box: TimerBox, delay: Delay): void {
    const { node, incarnation } = this.#boot;
    const count = (incarnation << 20) + box.count++;
    const share = this.#input.choices.below("timer", box.identity ^ node, count, 1024) / 1024;
    const delayMs = typeof delay === "number" ? delay : delay.from + (delay.to - delay.from) * share;
    const localUs = Math.max(0, delayMs) * microseconds * this.#slowness("slow").factor;
    box.armed = true;
    box.event = this.#step;
    const dueUs = this.#atUs + this.#clock.trueUs(localUs, this.#atUs);
    this.add({ kind: "timer", box, generation: ++box.generation, dueUs });
  }

  #slowness(kind: "slow" | "slow-disk"): { readonly factor: number; readonly until: number } {
    const atMs = this.#atUs / microseconds;
    const isActive = (fault: Fault): fault is Extract<Fault, { readonly factor: number }> =>
      fault.kind === kind && fault.node === this.#boot.node && fault.at <= atMs && atMs < fault.until;
    return this.#boot.plan.findLast(isActive) ?? { factor: 1, until: Number.POSITIVE_INFINITY };
  }
}
