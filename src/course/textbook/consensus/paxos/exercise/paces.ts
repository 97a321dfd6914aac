import { type AnyBound, hashPlain } from "../../../../../model/index.ts";
import { pilotRun } from "../../../exercise-timing.setup.ts";

/** When a proposer that reaches no other process starts its ballots. */
export interface Pace {
  /** The time until its first ballot, or 0 if that starts at once. */
  readonly waitMs: number;
  /** The time from its first ballot to its second. */
  readonly retryMs: number;
}

/** The middle of the retry delays that the task suggests. */
export const suggestedPace: Pace = { waitMs: 0, retryMs: 150 };

/** Writes that are closer together belong to one ballot. */
const pauseMsMin = 15;
const pilotSeeds = [1, 2, 3, 4, 5, 6];
/** The next length is tried only if the proposer has not retried yet. */
const pilotLengthsMs = [700, 4_000, 20_000];

/** A new ballot must reach the disk, but a retransmission writes nothing new. */
const newWritesMs = (protocol: AnyBound, seed: number, windowMs: number): readonly number[] => {
  const events = pilotRun(protocol, 3, seed, {
    workload: () => [{ node: 0, calls: [{ request: "propose", args: ["v"] }] }],
    dials: { loss: 1, delayMsMax: 2, syncMsMax: 1 },
    windowMs,
  });
  const writes = events.filter(({ kind, name, node }) => kind === "disk" && name === "write" && node === 0);
  const hashes = writes.map(({ data }) => hashPlain(0, data));
  return writes.filter((_, at) => hashes.indexOf(hashes[at]!) === at).map(({ at }) => at);
};

const samplePace = (protocol: AnyBound, seed: number): readonly Pace[] => {
  for (const lengthMs of pilotLengthsMs) {
    const timesMs = newWritesMs(protocol, seed, lengthMs);
    const [firstMs = 0] = timesMs;
    const retryMs = timesMs.map((atMs, at) => atMs - (timesMs[at - 1] ?? atMs)).find((ms) => ms > pauseMsMin);
    if (retryMs !== undefined) return [{ waitMs: firstMs > pauseMsMin ? firstMs : 0, retryMs }];
  }
  return [];
};

/** The candidates for a hand-in's pace: the measured one for three of four runs, and the task's own. */
export const pacesOf = (protocol: AnyBound): readonly Pace[] => {
  const samples = pilotSeeds.flatMap((seed) => samplePace(protocol, seed));
  if (samples.length === 0) return [suggestedPace];
  const mean = (name: keyof Pace): number =>
    Math.round(samples.reduce((sum, pace) => sum + pace[name], 0) / samples.length);
  const measured = { waitMs: mean("waitMs"), retryMs: mean("retryMs") };
  return [measured, measured, measured, suggestedPace];
};
