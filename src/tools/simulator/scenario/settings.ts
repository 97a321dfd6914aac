import type { Choices } from "../../../model/index.ts";
import type { ParameterDefinition } from "./scenario.ts";

/**
 * The distribution of message delays between `delayMsMin` and `delayMsMax`; with unbounded timing, delays may exceed
 * the maximum. `by timing` is uniform if delays are bounded, and heavy-tailed otherwise.
 */
export type DelayDistribution = "by timing" | "uniform" | "exponential" | "heavy-tailed";

/** The simulator's settings for the network, disks and clocks. `dialDefinitions` describes each one. */
export interface Dials {
  readonly delayMsMin: number;
  readonly delayMsMax: number;
  readonly loss: number;
  readonly duplication: number;
  readonly copyDelayMsMax: number;
  readonly forgery: number;
  readonly bandwidth: number;
  readonly packetBytes: number;
  readonly queueMax: number;
  readonly gstMs: number;
  readonly chaosDelayMsMax: number;
  readonly boundFactorMax: number;
  readonly syncMsMin: number;
  readonly syncMsMax: number;
  readonly clockOffsetMsMax: number;
  readonly driftPartsPerMillion: number;
  readonly quantumMs: number;
  readonly delays: DelayDistribution;
  readonly knobs: "harsh" | "as set" | "drawn";
  readonly severance: number;
  /** Absent means 0. */
  readonly windowMs?: number;
}

/**
 * Definitions of the simulator's settings. Every scenario accepts them through `--set`. Times are virtual milliseconds.
 */
export const dialDefinitions: {
  readonly [K in keyof Dials]-?: Required<Dials>[K] extends number
    ? Extract<ParameterDefinition, { readonly type: "number" | "integer" }>
    : Extract<ParameterDefinition, { readonly type: "choice" }>;
} = {
  delayMsMin: { type: "number", text: "minimum message delay", default: 1, min: 0, max: 60_000 },
  delayMsMax: {
    type: "number",
    text: "maximum message delay while the network is timely",
    default: 10,
    min: 0,
    max: 60_000,
  },
  loss: {
    type: "number",
    text: "probability that a message is lost (fair-loss, arbitrary)",
    default: 0.1,
    min: 0,
    max: 1,
  },
  duplication: {
    type: "number",
    text: "probability that a message is duplicated (fair-loss, arbitrary)",
    default: 0.05,
    min: 0,
    max: 1,
  },
  copyDelayMsMax: {
    type: "number",
    text: "maximum extra delay of a duplicated message",
    default: 0,
    min: 0,
    max: 60_000,
  },
  forgery: {
    type: "number",
    text: "probability that the network forges a message after each send (arbitrary)",
    default: 0.1,
    min: 0,
    max: 1,
  },
  bandwidth: {
    type: "number",
    text: "bytes per millisecond on each link; 0 for no limit",
    default: 0,
    min: 0,
    max: 1e9,
  },
  packetBytes: {
    type: "number",
    text: "packet size: a longer message is split, and lost if one of its packets is; 0 for no limit",
    default: 0,
    min: 0,
    max: 1e9,
  },
  queueMax: {
    type: "number",
    text: "queue length of a busy link; further messages are dropped; 0 for no limit",
    default: 0,
    min: 0,
    max: 1e6,
  },
  gstMs: {
    type: "number",
    text: "eventually-synchronous: maximum time until the network becomes timely",
    default: 1_000,
    min: 0,
    max: 600_000,
  },
  chaosDelayMsMax: {
    type: "number",
    text: "eventually-synchronous: maximum message delay before that",
    default: 400,
    min: 0,
    max: 600_000,
  },
  boundFactorMax: {
    type: "number",
    text: "unknown-bound: the true bound is at most this many times delayMsMax",
    default: 30,
    min: 1,
    max: 10_000,
  },
  syncMsMin: { type: "number", text: "minimum time of a sync to disk", default: 0.1, min: 0, max: 60_000 },
  syncMsMax: { type: "number", text: "maximum time of a sync to disk", default: 10, min: 0, max: 60_000 },
  clockOffsetMsMax: {
    type: "number",
    text: "maximum initial offset of a wall clock",
    default: 0,
    min: 0,
    max: 1e12,
  },
  driftPartsPerMillion: {
    type: "number",
    text: "maximum clock drift",
    default: 0,
    min: 0,
    max: 1e6,
  },
  quantumMs: {
    type: "number",
    text: "maximum delay before a process flushes its batch",
    default: 0,
    min: 0,
    max: 1_000,
  },
  delays: {
    type: "choice",
    text: "distribution of delays; by timing: uniform if delays are bounded, else heavy-tailed",
    default: "by timing",
    options: ["by timing", "uniform", "exponential", "heavy-tailed"],
  },
  knobs: {
    type: "choice",
    text: "harsh: most runs draw their own rates, delays and aimed faults; drawn: rates and delays up to the set values",
    default: "harsh",
    options: ["harsh", "as set", "drawn"],
  },
  severance: {
    type: "number",
    text: "probability that the network drops everything on a link permanently (arbitrary)",
    default: 0,
    min: 0,
    max: 1,
  },
  windowMs: {
    type: "number",
    text: "time at which faults end; 0: it follows the scenario, gstMs and the protocol's timers",
    default: 0,
    min: 0,
    max: 1e9,
  },
};

/** The default settings with overrides applied. A later override takes precedence. */
export const dialsOf = (...overrides: readonly ({ readonly [name: string]: unknown } | undefined)[]): Dials => {
  const values: { [name: string]: unknown } = {};
  for (const name of dialNames) {
    values[name] = dialDefinitions[name].default;
    for (const override of overrides) {
      const value = override?.[name];
      if (typeof value === typeof values[name]) values[name] = value;
    }
  }
  return values as unknown as Dials;
};

/** The settings that `knobs: "drawn"` randomizes, each with the setting that is its lower bound (null means 0). */
const drawnKnobs = [
  ["loss", null],
  ["duplication", null],
  ["forgery", null],
  ["delayMsMax", "delayMsMin"],
  ["chaosDelayMsMax", null],
  ["syncMsMax", "syncMsMin"],
] as const;

/**
 * The settings of one run. With `knobs: "drawn"`, each fault rate and maximum delay is scaled to 0, ¼, ½, ¾ or all of
 * its configured range.
 */
export const dialsOfRun = (dials: Dials, choices: Choices): Dials => {
  if (dials.knobs !== "drawn") return dials;
  const drawn: { [name: string]: number } = {};
  for (const [at, [name, least]] of drawnKnobs.entries()) {
    const from = least === null ? 0 : dials[least];
    // Choice 0, which the shrinker prefers, keeps the configured value.
    drawn[name] = from + ((dials[name] - from) * (4 - choices.below("knob", at, 0, 5))) / 4;
  }
  return { ...dials, ...drawn };
};

/** The names of the simulator's settings, in display order. */
export const dialNames: readonly (keyof Dials)[] = Object.keys(dialDefinitions) as (keyof Dials)[];
