import type { NodeId } from "../../../../model/index.ts";
import type { Draw } from "../../scenario/scenario.ts";

/*
 * Twins (Bano et al. 2021) gives each round a partition of the processes and of the traitors' twins. ByzzFuzz
 * (doi:10.1145/3586053) picks a few rounds for partitions and for mutated messages. The draws here combine both, but
 * they are not independent: an attack on a view change needs three or four rounds that fit together, which independent
 * draws rarely give. So rounds tend to follow the pattern against which every view change must defend: a few processes
 * get ahead in one round, and the next round goes on without them.
 */

/**
 * How the minority of a round is kept apart. `cut off`: in both directions. `muted`: its messages are withheld. `late`:
 * they arrive after those of the others, so that quorums form without them. `connected`: the network treats it like the
 * others, and only the traitors don't.
 */
export type Separation = "connected" | "cut off" | "muted" | "late";

/** One of the two copies of a traitor. */
export type Twin = 0 | 1;

/** The faults of one round. */
export interface RoundPlan {
  readonly minority: readonly NodeId[];
  readonly separation: Separation;
  /** Whether the separation applies only to some phases. */
  readonly isPartial: boolean;
  /** The twin that talks to the majority. */
  readonly twin: Twin;
  /** Whether the other twin talks to the minority. If so, the traitors equivocate. */
  readonly equivocates: boolean;
  /** Whether a twin also receives from processes to which it doesn't talk. If not, it forgets this round. */
  readonly listens: boolean;
  /** The only processes that receive the messages of one phase. Null if no phase is withheld. */
  readonly witnesses: readonly NodeId[] | null;
  /** Whether the traitors may mutate their messages. */
  readonly mutates: boolean;
}

/** What all rounds of a run have in common. */
export interface RoundStrategy {
  /** The number of rounds before the first faulty one. */
  readonly calm: number;
  /** The number of rounds in which a phase may be withheld. */
  readonly attacked: number;
  /** The number of further rounds that keep a minority apart, so that the majority can decide without it. */
  readonly closing: number;
  /** The probability that a decision departs from the pattern, and is drawn freely. */
  readonly noise: number;
  /** Whether every round withholds the same phase. */
  readonly keepsPhase: boolean;
  /** The probability that a phase is the withheld one, if no earlier phase is. */
  readonly phaseShare: number;
  readonly listens: boolean;
  /** How often a round keeps the partition of the round before. Pipelined protocols need several rounds to decide. */
  readonly repeatShare: number;
}

/** The processes of a run, and what the model and the fault budget allow. */
export interface RoundSite {
  readonly nodes: readonly NodeId[];
  readonly correct: readonly NodeId[];
  /** The number of processes that a quorum can do without. */
  readonly f: number;
  readonly separations: readonly Separation[];
  readonly withholds: boolean;
}

export const calmRound = (twin: Twin): RoundPlan => ({
  minority: [],
  separation: "connected",
  isPartial: false,
  twin,
  equivocates: false,
  listens: true,
  witnesses: null,
  mutates: false,
});

export const drawStrategy = (draw: Draw): RoundStrategy => {
  const noise = draw.pick("noise", [0, 0, 0.2, 0.6]);
  return {
    calm: draw.chance("starts late", 0.1 + noise / 2) ? 1 + draw.below("calm", 4) : 0,
    attacked: draw.pick("attacked", [1, 2, 2, 2, 3, 4, 8, 24]),
    closing: draw.pick("closing", [1, 2, 4]),
    noise,
    keepsPhase: draw.chance("keeps phase", 0.8 - noise),
    phaseShare: draw.pick("share of phases", [0.5, 0.5, 0.25]),
    listens: draw.chance("listens", 0.3),
    repeatShare: draw.pick("share of repeats", [0, 0, 0, 0.5]),
  };
};

const drawSome = (draw: Draw, name: string, from: readonly NodeId[], count: number): readonly NodeId[] => {
  const left = [...from];
  return from.slice(0, count).map(() => left.splice(draw.below(name, left.length), 1)[0]!);
};

/** The pattern: the processes that got ahead in the round before, and as many others as a quorum can do without. */
const hiding = (draw: Draw, { correct, f }: RoundSite, { witnesses }: RoundPlan): readonly NodeId[] => {
  const ahead = correct.filter((node) => witnesses?.includes(node));
  const others = correct.filter((node) => !ahead.includes(node));
  return [...ahead, ...drawSome(draw, "minority", others, Math.max(0, f - ahead.length))];
};

const drawPartition = (
  draw: Draw,
  site: RoundSite,
  { noise, listens }: RoundStrategy,
  before: RoundPlan,
): RoundPlan => {
  const strays = (name: string): boolean => draw.chance(`strays in ${name}`, noise);
  const usual = site.separations.filter((one) => one === "cut off" || one === "late");
  const separation = draw.pick("separation", strays("separation") || usual.length === 0 ? site.separations : usual);
  const isSplit = separation === "cut off" || separation === "connected";
  return {
    minority: strays("minority") ? site.correct.filter(() => draw.chance("member", 0.4)) : hiding(draw, site, before),
    separation,
    isPartial: draw.chance("partial", noise / 2),
    twin: strays("twin") ? before.twin : before.twin === 0 ? 1 : 0,
    equivocates: draw.chance("equivocates", isSplit ? 1 - noise / 2 : 0.3),
    listens: listens !== strays("listening"),
    witnesses: null,
    mutates: draw.chance("mutates", noise),
  };
};

const drawWitnesses = (draw: Draw, { nodes, f }: RoundSite, noise: number, plan: RoundPlan): RoundPlan["witnesses"] => {
  if (draw.chance("withholds nothing", noise / 2)) return null;
  if (draw.chance("strays in witnesses", noise)) return nodes.filter(() => draw.chance("is witness", 0.5));
  const present = nodes.filter((node) => !plan.minority.includes(node));
  return drawSome(draw, "witness", present, 1 + draw.below("witnesses", f));
};

/** Draws the faults of a round, given those of the round before. `position` counts from the first faulty round. */
export const drawRound = (
  draw: Draw,
  site: RoundSite,
  strategy: RoundStrategy,
  before: RoundPlan,
  position: number,
): RoundPlan => {
  const { attacked, repeatShare, noise } = strategy;
  if (position > attacked) return before;
  const repeats = position > 0 && draw.chance("repeats", repeatShare);
  const plan = repeats ? before : drawPartition(draw, site, strategy, before);
  return { ...plan, witnesses: site.withholds && position < attacked ? drawWitnesses(draw, site, noise, plan) : null };
};
