import { hashText, type Message, type NodeId } from "../../../../model/index.ts";
import type { RunInput } from "../../engine/run-input.ts";
import { microseconds } from "../../engine/virtual-time.ts";
import { drawFrom } from "../../scenario/workload.ts";
import type { Behaviour } from "../fault.ts";
import { allPartitionForms, faultLimits } from "../fault-plan.ts";
import { phaseOf, roundNameOf } from "./message-round.ts";
import {
  calmRound,
  drawRound,
  drawStrategy,
  type RoundPlan,
  type RoundSite,
  type RoundStrategy,
  type Separation,
  type Twin,
} from "./round-plan.ts";
import { faultyRound } from "./round-runs.ts";

/** A round that has begun. */
export interface Round {
  readonly plan: RoundPlan;
  /** Its number in the order in which the rounds of the run began. */
  readonly ordinal: number;
  readonly beganUs: number;
}

/** What the network does to a message because of its round. */
export interface Obstacle {
  readonly kind: "late" | "withheld";
  readonly round: Round;
}

/** The parts of a run that its rounds use. */
interface World {
  readonly input: RunInput;
  readonly nodes: readonly { readonly id: NodeId; readonly behaviour: Behaviour | null }[];
  readonly agenda: { readonly now: number };
  readonly recorder: { strike(fault: string): void };
}

type Content = Pick<Message, "channel" | "body">;

const siteOf = ({ input: { model, setup }, nodes: all }: World, traitors: readonly NodeId[]): RoundSite => {
  const { f, faults: budget = {} } = setup;
  const nodes = all.map(({ id }) => id);
  const mayCut = faultLimits({ nodes, model, f, budget, windowMs: 0 }).partition > 0;
  const forms = mayCut ? (budget.forms ?? allPartitionForms) : [];
  const separations: readonly Separation[] = [
    "connected",
    ...(forms.includes("full") ? (["cut off"] as const) : []),
    ...(forms.includes("one-way") ? (["muted", "late"] as const) : []),
  ];
  return {
    nodes,
    correct: nodes.filter((node) => !traitors.includes(node)),
    f: Math.max(1, f ?? 0, traitors.length),
    separations,
    withholds: forms.includes("one-way"),
  };
};

/**
 * The faults of a run that draws them for each round. The nemesis applies them to the network, and the traitors to
 * their twins and lies. Rounds are counted in the order in which they begin, so their own numbers don't matter. A
 * message without a round belongs to the newest one.
 */
export class RoundFaults {
  readonly #world: World;
  readonly #site: RoundSite;
  readonly #strategy: RoundStrategy;
  /** The rounds up to the last faulty one, by name. */
  readonly #rounds = new Map<string, Round>();
  /** The withheld phase of each round, by ordinal. A phase that all rounds withhold has the key -1. */
  readonly #withheldPhases = new Map<number, string>();
  readonly #introduced = new Set<string>();
  #newest: Round = { plan: calmRound(0), ordinal: -1, beganUs: 0 };
  /** The body that was read last, and its round. A broadcast has one body for all receivers. */
  #read: readonly [body: unknown, name: string | undefined] = [undefined, undefined];

  constructor(world: World, traitors: readonly NodeId[]) {
    this.#world = world;
    this.#site = siteOf(world, traitors);
    this.#strategy = drawStrategy(drawFrom(world.input.choices, "rounds"));
  }

  /** Notes a message that a process's protocol has produced. Lies begin no round, because they may name any. */
  produced({ body }: Content): void {
    const { input, agenda, recorder } = this.#world;
    const { calm, attacked, closing } = this.#strategy;
    const name = this.#nameOf(body);
    const ordinal = this.#rounds.size;
    const end = calm + attacked + closing;
    if (name === undefined || this.#rounds.has(name) || ordinal > end) return;
    const before = this.#newest.plan;
    const isFaulty = ordinal >= calm && ordinal < end;
    const plan = isFaulty
      ? drawRound(drawFrom(input.choices, "round", ordinal), this.#site, this.#strategy, before, ordinal - calm)
      : calmRound(before.twin);
    if (isFaulty) recorder.strike(faultyRound);
    this.#newest = { plan, ordinal, beganUs: agenda.now };
    this.#rounds.set(name, this.#newest);
  }

  /** The fault that a message meets in the network, if any. */
  obstacleTo(message: Message): Obstacle | undefined {
    const { from, to } = message;
    const round = this.#roundOf(message);
    const { minority, separation, witnesses } = round.plan;
    if (this.#isOfWithheldPhase(message, round) && !witnesses!.includes(to)) return { kind: "withheld", round };
    if (separation === "connected" || minority.includes(from) === minority.includes(to)) return undefined;
    if (!this.#isSeparated(message, round)) return undefined;
    if (separation !== "cut off")
      return minority.includes(from) ? { kind: separation === "late" ? "late" : "withheld", round } : undefined;
    // A traitor has a twin on each side of the partition.
    const hasTwins = (node: NodeId): boolean => this.#world.nodes[node]!.behaviour === "twins";
    return hasTwins(from) || hasTwins(to) ? undefined : { kind: "withheld", round };
  }

  /** Whether a twin's message leaves the traitor. Its first message of a round gets a note in the diagram. */
  twinSends(twin: Twin, message: Message, note: (text: string) => void): boolean {
    this.produced(message);
    const { plan } = this.#roundOf(message);
    if (twin !== this.#twinFacing(message.to, plan)) return false;
    const name = this.#nameOf(message.body);
    const key = `${message.from} ${twin} ${name}`;
    if (name !== undefined && !this.#introduced.has(key)) note(`twin ${twin + 1} speaks in ${name}`);
    this.#introduced.add(key);
    return true;
  }

  /** Whether a twin gets a message that has arrived at the traitor. */
  twinReceives(twin: Twin, message: Message): boolean {
    const round = this.#roundOf(message);
    const { plan, ordinal } = round;
    // Twins that miss different requests of clients propose different values.
    if (this.#nameOf(message.body) === undefined) {
      const deafTwin = this.#world.input.choices.below("round/deaf twin", message.from, ordinal + 1, 6) - 4;
      return twin !== deafTwin;
    }
    if (this.#isOfWithheldPhase(message, round)) return twin === plan.twin;
    return plan.listens || twin === this.#twinFacing(message.from, plan);
  }

  /** Whether the traitors may mutate messages in any round. */
  get mutates(): boolean {
    return this.#strategy.noise > 0;
  }

  /** Whether the traitors may mutate this message, or without one, may speak out of turn. */
  allowsMutation(message?: Content): boolean {
    return (message === undefined ? this.#newest : this.#roundOf(message)).plan.mutates;
  }

  /**
   * When the network stops obstructing a round. A protocol that needs a quorum to leave a round could otherwise spend
   * the whole fault window in it.
   */
  endUsOf({ ordinal, beganUs }: Round, unitMs: number): number {
    const units = [64, 8, 3][this.#world.input.choices.below("round/units", ordinal, 0, 3)]!;
    return beganUs + Math.floor(units * unitMs * microseconds);
  }

  #twinFacing(peer: NodeId, { twin, equivocates, minority }: RoundPlan): Twin {
    return equivocates && minority.includes(peer) ? ((1 - twin) as Twin) : twin;
  }

  #isSeparated(message: Content, { plan, ordinal }: Round): boolean {
    return !plan.isPartial || this.#drawsPhase("round/separated", phaseOf(message), ordinal, 0.5);
  }

  /** The phases of a protocol are not known in advance, so each one gets its chance when it first occurs. */
  #isOfWithheldPhase(message: Content, { plan, ordinal }: Round): boolean {
    if (plan.witnesses === null || this.#nameOf(message.body) === undefined) return false;
    const { keepsPhase, phaseShare } = this.#strategy;
    const key = keepsPhase ? -1 : ordinal;
    const phase = phaseOf(message);
    if (!this.#withheldPhases.has(key) && this.#drawsPhase("round/withheld", phase, key, phaseShare))
      this.#withheldPhases.set(key, phase);
    return this.#withheldPhases.get(key) === phase;
  }

  #drawsPhase(name: string, phase: string, ordinal: number, share: number): boolean {
    return this.#world.input.choices.chance(name, hashText(0, phase) >>> 12, ordinal + 1, share);
  }

  #roundOf({ body }: Content): Round {
    const name = this.#nameOf(body);
    return (name === undefined ? undefined : this.#rounds.get(name)) ?? this.#newest;
  }

  #nameOf(body: unknown): string | undefined {
    if (this.#read[0] !== body) this.#read = [body, roundNameOf(body, this.#world.input.setup.roundOf)];
    return this.#read[1];
  }
}
