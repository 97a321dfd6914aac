import type { NodeId } from "../../../model/index.ts";
import { microseconds } from "../engine/virtual-time.ts";
import type { World } from "../engine/world.ts";
import { type Fault, isCandidate } from "../faults/fault.ts";
import { clockStepMsMaxDefault, stallFactor } from "../faults/fault-plan.ts";
import type { Draw, Setup } from "../scenario/scenario.ts";
import { drawCut, type MessageBlocks } from "./message-blocks.ts";
import type { Moment } from "./moments.ts";
import type { Attack, Tactics } from "./tactics.ts";
import type { Traffic } from "./traffic.ts";

/** The node that an attack targets, and the attack's start and end in milliseconds. */
interface Span {
  readonly node: NodeId;
  readonly at: number;
  readonly until: number;
}

const drawClockStep = (draw: Draw, at: number, node: NodeId, { faults }: Setup): Fault => {
  const byMs = 1 + draw.below("step", faults?.clockStepMsMax ?? clockStepMsMaxDefault);
  return { kind: "clock-step", at, node, byMs: draw.chance("backwards", 0.5) ? -byMs : byMs };
};

/** Turns attacks into faults and blocks that respect the fault budget and end within the fault window. */
export class Attacker {
  readonly #world: World;
  readonly #tactics: Tactics;
  readonly #traffic: Traffic;
  readonly #blocks: MessageBlocks;
  readonly #inject: (fault: Fault) => void;
  /** The nodes that will never recover. */
  readonly #crashed = new Set<NodeId>();
  #crashesLeft: number;

  constructor(world: World, tactics: Tactics, traffic: Traffic, blocks: MessageBlocks, inject: (fault: Fault) => void) {
    this.#world = world;
    this.#tactics = tactics;
    this.#traffic = traffic;
    this.#blocks = blocks;
    this.#inject = inject;
    this.#crashesLeft = tactics.crashesMax;
  }

  /** Injects the fault, or adds the message block, for an attack on the node that has just acted. */
  attack(draw: Draw, attack: Attack, node: NodeId, { earlier }: Moment): void {
    const { agenda, input, nodes } = this.#world;
    const { unitMs, windowMs, unitsMax, dropShare } = this.#tactics;
    // The attack begins at once, just after this step, or while the step's messages and their replies are in flight.
    const lagUs = draw.pick("lag", [0, 1, draw.below("travel", 64) * (input.dials.delayMsMax / 32) * microseconds]);
    const fromUs = agenda.now + Math.floor(lagUs);
    const lengthMs = (unitMs * unitsMax * (1 + draw.below("length", 16))) / 16;
    const untilUs = Math.floor(Math.min(fromUs + lengthMs * microseconds, windowMs * microseconds));
    if (untilUs <= fromUs) return;
    const span = { at: fromUs / microseconds, until: untilUs / microseconds, node };
    switch (attack) {
      case "crash":
        return this.#crash(draw, span, "may recover");
      case "kill":
        return this.#crash(draw, span, "stays down");
      case "power failure":
        for (const { id } of nodes) this.#crash(draw, { ...span, node: id }, "may recover");
        return;
      case "pause":
        return this.#isCandidate(node) ? this.#inject({ kind: "pause", ...span }) : undefined;
      case "stall":
        return this.#isCandidate(node) ? this.#inject({ kind: "slow-disk", ...span, factor: stallFactor }) : undefined;
      case "clock step":
        return this.#isCandidate(node) ? this.#inject(drawClockStep(draw, span.at, node, input.setup)) : undefined;
      case "stale answers":
        return earlier.length > 0 ? this.#repeat(draw, node, draw.pick("earlier", earlier), fromUs) : undefined;
      default: {
        const target = {
          node,
          nodes: nodes.map(({ id }) => id),
          kind: this.#traffic.lastKind,
          receiver: this.#traffic.lastReceiver,
          kindsSeen: this.#traffic.kinds,
        };
        this.#blocks.add({ ...drawCut(draw, attack, target), fromUs, untilUs, drops: draw.chance("drops", dropShare) });
      }
    }
  }

  #repeat(draw: Draw, node: NodeId, position: number, atUs: number): void {
    const { agenda, nodes, recorder } = this.#world;
    for (const message of this.#traffic.takeCopies(node, position, 1 + draw.below("answers", 2 * nodes.length))) {
      recorder.strike("duplicate");
      agenda.push(atUs, message);
    }
  }

  #isCandidate(node: NodeId): boolean {
    const { input, nodes } = this.#world;
    return nodes[node]!.behaviour === null && isCandidate(input.setup.faults, node);
  }

  #crash(draw: Draw, { at, until, node }: Span, fate: "may recover" | "stays down"): void {
    const { input, nodes } = this.#world;
    const { recovers, windowMs } = this.#tactics;
    if (this.#crashesLeft === 0 || !this.#isCandidate(node) || !nodes[node]!.up || this.#crashed.has(node)) return;
    this.#crashesLeft--;
    const outputs = draw.chance("mid-step", recovers ? 0.25 : 0.5)
      ? { outputs: draw.below("outputs", nodes.length + 1) }
      : {};
    if (!recovers || fate === "stays down") {
      this.#crashed.add(node);
      return this.#inject({ kind: "crash", at, node, ...outputs });
    }
    // After a quick restart, the node receives messages that were sent before its crash. The last alternative keeps the
    // node down beyond the fault window, so that it may never recover.
    const quickMs = (1 + draw.below("restart", 16)) / 8;
    const downMs = draw.pick("down", [quickMs, quickMs, quickMs, until - at, until - at, windowMs - at + 1]);
    const recoverAt = at + Math.min(downMs, input.setup.faults?.downMsMax ?? downMs);
    this.#inject({ kind: "crash", at, node, ...outputs, recoverAt });
  }
}
