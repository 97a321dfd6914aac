import type { NodeId } from "../../../model/index.ts";
import type { BoxEngine } from "../../../simulate/engine/black-box.ts";
import { damage } from "../disk/damage.ts";
import type { Connection } from "../network/connection.ts";
import type { InjectedFault } from "../system.ts";
import { type FaultKind, faultNames, type Occasions, type PlannedFault, triggerOf } from "./fault-plan.ts";
import { descriptorsMaxUsual, type Machine } from "./machine.ts";

interface Injected {
  readonly kind: FaultKind;
  readonly host: string;
  /** Infinity if it lasts until the test asks for its end. */
  untilUs: number;
}

/** The simulator carries these out, and counts them. */
const ofSimulator: ReadonlySet<FaultKind> = new Set(["partitions", "pauses", "clockSteps"]);

const secondsText = (ms: number): string => (ms < 1_000 ? `${ms} ms` : `${(ms / 1_000).toFixed(1)} s`);

/** Injects the planned faults of one run as their occasions come. */
export class Faults {
  /** The occasions so far. */
  readonly counted: Occasions;
  readonly #engine: BoxEngine;
  readonly #machines: readonly Machine[];
  readonly #victims: ReadonlySet<NodeId>;
  readonly #plan: readonly PlannedFault[];
  readonly #injected: Injected[] = [];
  #phase: "before" | "on" | "over" = "before";

  constructor(
    engine: BoxEngine,
    machines: readonly Machine[],
    victims: ReadonlySet<NodeId>,
    plan: readonly PlannedFault[],
  ) {
    this.#engine = engine;
    this.#machines = machines;
    this.#victims = victims;
    this.counted = { moments: machines.map(() => 0), segments: machines.map(() => 0) };
    this.#plan = plan;
    machine.tcp.closeAll(false);
    machine.kill("loses power", downUs);
    for (const loss of machine.files.losePower(machine.random)) machine.remark(loss);
    this.#engine.suspend(machine.node, this.#engine.nowUs() + downUs);
  }

  #damage(fault: PlannedFault, machine: Machine): void {
    const { files, host, random } = machine;
    const what = damage(files, host.disk ?? "/", random);
    if (what === undefined) return;
    this.#note(fault, fault.durationMs);
    machine.kill(`is killed, and ${what}`, fault.durationMs * 1_000);
  }

  #isUnder(kind: FaultKind, { name }: Machine): boolean {
    return this.list.some((fault) => fault.kind === kind && fault.host === name && !fault.isOver);
  }

  #fillDisk(fault: PlannedFault, machine: Machine): void {
    if (this.#isUnder("fullDisks", machine)) return;
    const { draw, durationMs, node } = fault;
    const lasts = draw.chance(0.5);
    const injected = this.#note(fault, lasts ? Number.POSITIVE_INFINITY : durationMs);
    machine.files.fill(draw.pick([0, 0, 1, 16]));
    this.#engine.record("fault", node, "its disk is full");
    if (!lasts) machine.after(durationMs * 1_000, () => this.#freeDisk(machine, injected));
  }

  #freeDisk({ files, node }: Machine, fault: Injected): void {
    fault.untilUs = Math.min(fault.untilUs, this.#engine.nowUs());
    files.fill(Number.POSITIVE_INFINITY);
    this.#engine.record("note", node, "its disk has space again");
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
