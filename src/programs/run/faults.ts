import type { NodeId } from "../../model/index.ts";
import type { BoxEngine } from "../../tools/simulator/engine/black-box.ts";
import { damage } from "../disk/damage.ts";
import type { Connection } from "../network/connection.ts";
import type { InjectedFault } from "../system.ts";
import {
  type AimedStep,
  type FaultKind,
  faultNames,
  type Occasions,
  type PlannedFault,
  type Trigger,
  triggerOf,
} from "./fault-plan.ts";
import { descriptorsMaxUsual, type Machine } from "./machine.ts";
import { Steps } from "./steps.ts";

interface Injected {
  readonly kind: FaultKind;
  readonly host: string;
  untilUs: number;
}

/** The simulator carries these out, and counts them. */
const ofSimulator: ReadonlySet<FaultKind> = new Set(["partitions", "pauses", "clockSteps"]);

/** These also hit what a program has left behind. */
const ofDisks: ReadonlySet<FaultKind> = new Set(["powerLosses", "damagedDisks"]);
const losingData: ReadonlySet<FaultKind> = new Set(["crashes", ...ofDisks]);

/** How far from its timer an aimed delay ends. The larger offsets leave time for a reply or a disk. */
const timerOffsetsUs = [1, -1, 300, -300, 3_000, -3_000];

const secondsText = (ms: number): string => (ms < 1_000 ? `${ms} ms` : `${(ms / 1_000).toFixed(1)} s`);

/** Injects the planned faults of one run as their occasions come. */
export class Faults {
  /** The occasions so far. */
  readonly counted: Occasions;
  readonly steps: Steps;
  /** The keys of the kinds of step at which a fault has been injected. */
  readonly stepsHit: Set<string> = new Set();
  /** The same for the steps that have occurred before any fault. */
  readonly stepsSeen: Set<string> = new Set();
  readonly #engine: BoxEngine;
  readonly #machines: readonly Machine[];
  readonly #victims: ReadonlySet<NodeId>;
  readonly #plan: readonly PlannedFault[];
  readonly #injected: Injected[] = [];
  /** The faults whose occasion has come, each with the key of its step, if that has a name. */
  readonly #spent = new Map<PlannedFault, string | undefined>();
  /** How long a disk stays full if the test doesn't ask for the end of the faults. */
  readonly #lastingMs: number;
  /** Each of these frees such a disk. */
  readonly #endsOfLasting: (() => void)[] = [];
  #phase: "before" | "on" | "over" = "before";

  constructor(
    engine: BoxEngine,
    machines: readonly Machine[],
    victims: readonly NodeId[],
    plan: readonly PlannedFault[],
    lastingMs: number,
    recurringSteps: ReadonlySet<string> | undefined,
  ) {
    this.steps = new Steps(recurringSteps);
    this.#lastingMs = lastingMs;
    this.#engine = engine;
    this.#machines = machines;
    this.#victims = new Set(victims);
    this.counted = { moments: machines.map(() => 0), segments: machines.map(() => 0) };
    this.#plan = plan;
  }

  begin(): void {
    if (this.#phase === "before") this.#phase = "on";
  }

  /** The faults that can lose data and whose occasion has not come. A test of durability needs one after its last write. */
  get unspent(): readonly PlannedFault[] {
    if (this.#phase !== "on") return [];
    return this.#plan.filter((fault) => losingData.has(fault.kind) && !this.#spent.has(fault));
  }

  /** Ends the occasions, and the lasting faults. */
  end(): void {
    this.#phase = "over";
    for (const end of this.#endsOfLasting.splice(0)) end();
  }

  /** Call it in a step of the fault's host. */
  hit(fault: PlannedFault): void {
    const machine = this.#machines[fault.node]!;
    if (machine.process !== null || (machine.hasFinished && ofDisks.has(fault.kind))) this.#hitMachine(fault, machine);
  }

  /** When the latest fault ends. */
  get lastEndUs(): number {
    return Math.max(0, ...this.#injected.map(({ untilUs }) => untilUs));
  }

  get hasBegun(): boolean {
    return this.#phase !== "before";
  }

  get hasStruck(): boolean {
    return this.#injected.length > 0;
  }

  /** A program is right to refuse a damaged disk for good, and others may depend on that program. */
  get hasDamaged(): boolean {
    return this.#injected.some(({ kind }) => kind === "damagedDisks");
  }

  get list(): readonly InjectedFault[] {
    return this.#injected.map(({ kind, host, untilUs }) => ({ kind, host, isOver: untilUs <= this.#engine.nowUs() }));
  }

  #due(trigger: Trigger, node: NodeId, effect: string | undefined): readonly PlannedFault[] {
    const number = this.counted[trigger][node]!++;
    const step = effect === undefined ? undefined : this.steps.count(trigger, node, effect);
    const isThisStep = ({ key, count, isFallback }: AimedStep): boolean =>
      key === step?.key && count === step.count && !(isFallback && this.hasStruck);
    if (step !== undefined && !this.hasStruck) this.stepsSeen.add(step.key);
    const isNow = ({ kind, occasion }: PlannedFault): boolean =>
      occasion.kind === "counted"
        ? occasion.number === number && occasion.node === node && triggerOf(kind) === trigger
        : occasion.steps.some(isThisStep);
    const due = this.#plan.filter((fault) => isNow(fault) && !this.#spent.has(fault));
    for (const fault of due) this.#spent.set(fault, step?.key);
    return due;
  }

  /** `change` names the change of a file that follows the moment. */
  atMoment(node: NodeId, change: string | undefined): void {
    const machine = this.#machines[node]!;
    const effect = this.steps.passMoment(node, change);
    if (this.#phase !== "on" || (machine.process === null && !machine.hasFinished)) return;
    for (const fault of this.#due("moments", node, effect)) {
      const hit = (): void => {
        if (this.#phase === "on") this.hit(fault);
      };
      if (fault.node === node) hit();
      else this.#machines[fault.node]!.after(0, hit);
    }
  }

  beforeData(node: NodeId, connection: Connection): void {
    const { peer } = connection;
    const effect = this.steps.arrives(node, connection);
    if (this.#phase !== "on" || peer === node || !(this.#victims.has(node) || this.#victims.has(peer))) return;
    const [fault] = this.#due("segments", node, effect);
    if (fault?.kind === "resets") this.#reset(fault, connection);
    else if (fault !== undefined) this.#stall(fault, connection);
  }

  #note(fault: PlannedFault, durationMs: number): Injected {
    const { kind, node } = fault;
    const step = this.#spent.get(fault);
    if (step !== undefined) this.stepsHit.add(step);
    const injected = {
      kind,
      host: this.#machines[node]!.name,
      untilUs: this.#engine.nowUs() + Math.round(durationMs * 1_000),
    };
    if (!ofSimulator.has(kind)) this.#engine.strike(faultNames[kind]);
    this.#injected.push(injected);
    return injected;
  }

  #reset(fault: PlannedFault, connection: Connection): void {
    this.#note(fault, 0);
    if (connection.conversation?.lost(connection.peerSide, "reset") === false)
      this.#engine.tell("fault", fault.node, `the connection with ${this.#machines[connection.peer]!.name} is reset`);
    connection.send({ kind: "reset" });
    connection.break();
  }

  #stall(fault: PlannedFault, connection: Connection): void {
    const durationMs = this.#aimedMs(fault, connection) ?? fault.durationMs;
    const { untilUs } = this.#note(fault, durationMs);
    const text = `data from ${this.#machines[connection.peer]!.name} is delayed by ${secondsText(Math.ceil(durationMs))}`;
    this.#engine.record("fault", fault.node, text);
    connection.stall(untilUs);
  }

  /** Half of the delays end right at a pending timer of either process. Random times rarely race with a timer. */
  #aimedMs({ node, draw, durationMsMax }: PlannedFault, { peer }: Connection): number | undefined {
    if (!draw.chance(0.5)) return undefined;
    const nowUs = this.#engine.nowUs();
    const offsetUs = draw.pick(timerOffsetsUs);
    const endsUs = [node, peer]
      .flatMap((end) => this.#machines[end]!.process?.loop.timersDueBy(nowUs + durationMsMax * 1_000 - offsetUs) ?? [])
      .map((dueUs) => dueUs + offsetUs)
      .filter((atUs) => atUs > nowUs);
    return endsUs.length === 0 ? undefined : (draw.pick(endsUs) - nowUs) / 1_000;
  }

  #hitMachine(fault: PlannedFault, machine: Machine): void {
    const { kind, node, durationMs, draw } = fault;
    const nowUs = this.#engine.nowUs();
    const at = nowUs / 1_000;
    const until = (nowUs + durationMs * 1_000) / 1_000;
    if (kind === "damagedDisks") return this.#damage(fault, machine);
    if (kind === "fullDisks") return this.#fillDisk(fault, machine);
    if (kind === "descriptorLimits") return this.#limitDescriptors(fault, machine);
    this.#note(fault, kind === "clockSteps" ? 0 : durationMs);
    if (kind === "crashes") machine.kill("is killed", durationMs * 1_000);
    else if (kind === "powerLosses") machine.losePower(durationMs * 1_000);
    else if (kind === "partitions") this.#partition(fault, at, until);
    else if (kind === "pauses") {
      machine.pause(durationMs * 1_000, draw.below(2) === 1);
      this.#engine.inject({ kind: "pause", at, until, node });
    } else this.#engine.inject({ kind: "clock-step", at, node, byMs: draw.chance(0.5) ? -durationMs : durationMs });
  }

  #partition({ node, draw, durationMs }: PlannedFault, at: number, until: number): void {
    const nodes = this.#machines.map((_, other) => other);
    // The hosts that faults must not hit stay together.
    const spared = nodes.filter((other) => !this.#victims.has(other));
    const groups = [spared, ...[...this.#victims].flatMap((other) => (other === node ? [] : [[other]]))];
    const apart = draw.pick(groups);
    const isAlone = draw.chance(0.5);
    const beside = groups.filter((group) => group !== apart && !isAlone && draw.chance(0.5)).flat();
    const left = nodes.filter((other) => other === node || beside.includes(other));
    const right = nodes.filter((other) => !left.includes(other));
    const sides = draw.chance(0.5) ? { left, right } : { left: right, right: left };
    const form = draw.chance(0.25) ? "one-way" : "full";
    this.#engine.inject({ kind: "partition", at, until, form, ...sides });
    const untilUs = this.#engine.nowUs() + durationMs * 1_000;
    for (const from of sides.left)
      for (const to of sides.right) {
        this.#machines[from]!.tcp.cut(to, untilUs);
        if (form === "full") this.#machines[to]!.tcp.cut(from, untilUs);
      }
  }

  #damage(fault: PlannedFault, machine: Machine): void {
    const { files, host, random } = machine;
    const what = damage(files, host.disk ?? "/", random);
    if (what === undefined) return;
    this.#note(fault, fault.durationMs);
    machine.kill(machine.process === null ? what : `is killed, and ${what}`, fault.durationMs * 1_000);
  }

  #isUnder(kind: FaultKind, { name }: Machine): boolean {
    return this.list.some((fault) => fault.kind === kind && fault.host === name && !fault.isOver);
  }

  #fillDisk(fault: PlannedFault, machine: Machine): void {
    if (this.#isUnder("fullDisks", machine)) return;
    const { draw, durationMs, node } = fault;
    const lasts = draw.chance(0.5);
    const fullMs = lasts ? this.#lastingMs : durationMs;
    const injected = this.#note(fault, fullMs);
    machine.files.fill(draw.pick([0, 0, 1, 16]));
    this.#engine.record("fault", node, "its disk is full");
    let isFull = true;
    const free = (): void => {
      if (!isFull) return;
      isFull = false;
      injected.untilUs = Math.min(injected.untilUs, this.#engine.nowUs());
      machine.files.fill(Number.POSITIVE_INFINITY);
      this.#engine.record("note", node, "its disk has space again");
    };
    machine.after(fullMs * 1_000, free);
    if (lasts) this.#endsOfLasting.push(free);
  }

  #limitDescriptors(fault: PlannedFault, machine: Machine): void {
    if (this.#isUnder("descriptorLimits", machine)) return;
    const { node, durationMs, draw } = fault;
    this.#note(fault, durationMs);
    machine.descriptorsMax = machine.process!.descriptors + draw.below(3);
    this.#engine.record(
      "fault",
      node,
      `may open only ${machine.descriptorsMax} descriptors for ${secondsText(durationMs)}`,
    );
    machine.after(durationMs * 1_000, () => {
      machine.descriptorsMax = descriptorsMaxUsual;
    });
  }
}
