import { network, stack } from "../../../model/index.ts";
import { counted, grouped } from "../../../model/text/numbers.ts";
import { integer, UsageError } from "../../../tools/simulator/index.ts";
import { eagerProbabilisticBroadcast, rumourMongering } from "../../textbook/broadcast/index.ts";
import { deliveriesByRound, type LockStepGroup } from "./lock-step.ts";
import { type MeasuredTable, type Measurement, measurement } from "./measurement.ts";

/** A gossip protocol, and what the theory of epidemics needs to know about it. */
interface Epidemic extends LockStepGroup {
  /** Messages that an infected process pushes in all, on average. */
  readonly pushes: number;
  readonly pushesPerRound: number;
  /**
   * Computes the share of processes that spread the message in the next round. `spreading` is the share that spread it
   * in this round, and `infected` the share that this round newly infected.
   */
  readonly spreadingNext: (spreading: number, infected: number) => number;
}

const infectAndDie = (n: number, fanOut: number): Epidemic => ({
  stack: stack(eagerProbabilisticBroadcast({ fanOut, rounds: n }), { fairLoss: network() }),
  n,
  hops: 1,
  pushes: fanOut,
  pushesPerRound: fanOut,
  spreadingNext: (_spreading, infected) => infected,
});

const withFeedback = (n: number, k: number): Epidemic => ({
  stack: stack(rumourMongering({ k, pushMs: 1 }), { fairLoss: network() }),
  n,
  hops: 2,
  pushes: k + 1,
  pushesPerRound: 1,
  spreadingNext: (spreading, infected) => spreading + infected - (spreading - infected) / k,
});

/** The share that an epidemic misses in a large group: the smallest solution of s = e^(-pushes (1 - s)). */
const expectedResidue = ({ pushes }: Epidemic): number => {
  if (pushes <= 1) return 1;
  let s = 0;
  for (let step = 0; step < 100; step++) s = Math.exp(-pushes * (1 - s));
  return s;
};

/** The infected share by round, if every round went as expected. */
const expectedCurve = ({ n, pushesPerRound, spreadingNext }: Epidemic, rounds: number): readonly number[] => {
  const curve = [1 / n];
  let spreading = 1 / n;
  for (let round = 0; round < rounds; round++) {
    const infected = (1 - curve[round]!) * (1 - Math.exp(-pushesPerRound * spreading));
    curve.push(curve[round]! + infected);
    spreading = spreadingNext(spreading, infected);
  }
  return curve;
};

type Runs = readonly (readonly number[])[];

const processRunsMax = 10_000_000;
const rowsMax = 24;
const binsMax = 10;

const runsOf = (epidemic: Epidemic, runs: number, afterRun?: () => void): Runs => {
  if (epidemic.n * runs > processRunsMax)
    throw new UsageError(
      `n × runs is at most ${grouped(processRunsMax)}: add --set runs=${Math.floor(processRunsMax / epidemic.n)}.`,
    );
  return Array.from({ length: runs }, (_, at) => {
    const counts = deliveriesByRound(epidemic, at + 1);
    afterRun?.();
    return counts;
  });
};

/** The mean infected share after a round, by default at the end. */
const meanShare = ({ n }: Epidemic, runs: Runs, round = Number.POSITIVE_INFINITY): number =>
  runs.reduce((sum, counts) => sum + counts[Math.min(round, counts.length - 1)]!, 0) / runs.length / n;

const conditions = (runs: number): string =>
  `Mean of ${counted(runs, "run")} of the lab's code, in synchronous rounds without faults.`;

const curveTable = (epidemic: Epidemic, runs: Runs): MeasuredTable => {
  // The curve ends when less than half a process is still to be reached.
  const nearlyAll = meanShare(epidemic, runs) - 0.5 / epidemic.n;
  let rounds = 1;
  while (meanShare(epidemic, runs, rounds) < nearlyAll) rounds++;
  const step = Math.ceil(rounds / rowsMax);
  return {
    title: "Infection curve: processes that have the message",
    columns: [
      { name: "round" },
      { name: "formula", format: "share", mark: "o" },
      { name: "measured", format: "share", mark: "*" },
    ],
    rows: expectedCurve(epidemic, rounds + step - 1).flatMap((expected, round) =>
      round % step === 0 ? [[round, expected, meanShare(epidemic, runs, round)]] : [],
    ),
    note: `${conditions(runs.length)} Formula: a round with m pushes misses a process with probability e^(-m/n). Where both agree, * covers o.`,
  };
};

const histogram = (epidemic: Epidemic, runs: Runs): MeasuredTable => {
  const missed = runs.map((counts) => epidemic.n - counts.at(-1)!);
  const least = Math.min(...missed);
  const range = Math.max(...missed) - least + 1;
  const size = Math.ceil(range / binsMax);
  const percent = (share: number): string => `${(100 * share).toFixed(2)} %`;
  return {
    title: "Residue: processes that never get the message",
    columns: [{ name: "from" }, { name: "to" }, { name: "runs", hasBars: true }],
    rows: Array.from({ length: Math.ceil(range / size) }, (_, bin) => least + bin * size).map((from) => [
      from,
      Math.min(from + size, epidemic.n) - 1,
      missed.filter((count) => count >= from && count < from + size).length,
    ]),
    note: `The mean is ${percent(1 - meanShare(epidemic, runs))}. For large n, s = e^(-${epidemic.pushes}(1-s)) gives ${percent(expectedResidue(epidemic))}.`,
  };
};

const curveAndHistogram = (epidemic: Epidemic, count: number, afterRun?: () => void): readonly MeasuredTable[] => {
  const runs = runsOf(epidemic, count, afterRun);
  return [curveTable(epidemic, runs), histogram(epidemic, runs)];
};

const group = { n: integer("processes", 1_000, 2, 100_000), runs: integer("seeds", 1_000, 1, 10_000) };

/** `quorate measure gossip`. */
export const gossipCurve: Measurement = measurement({
  name: "gossip",
  title: "Gossip: each process forwards a new message once, to a few others",
  parameters: { ...group, fanOut: integer("others that a process tells", 3, 1, 20) },
  measure: ({ n, runs, fanOut }, afterRun) => curveAndHistogram(infectAndDie(n, fanOut), runs, afterRun),
});

/** `quorate measure rumour-mongering`. */
export const rumourCurve: Measurement = measurement({
  name: "rumour-mongering",
  title: "Rumour mongering: each process pushes until it loses interest",
  parameters: { ...group, k: integer("interest is lost one time in k", 1, 1, 20) },
  measure: ({ n, runs, k }, afterRun) => curveAndHistogram(withFeedback(n, k), runs, afterRun),
});

/** `quorate measure gossip-residue`. */
export const gossipResidue: Measurement = measurement({
  name: "gossip-residue",
  title: "Gossip and rumour mongering: what one more push per process gains",
  parameters: { ...group, runs: { ...group.runs, default: 100 } },
  measure: ({ n, runs }, afterRun) => [
    {
      title: "Residue: processes that never get the message",
      columns: [
        { name: "pushes" },
        ...["formula", "gossip", "rumour mongering"].map((name) => ({ name, format: "share" as const })),
      ],
      rows: [1, 2, 3, 4, 5, 6].map((pushes) => {
        const residueOf = (epidemic: Epidemic): number => 1 - meanShare(epidemic, runsOf(epidemic, runs, afterRun));
        const gossip = infectAndDie(n, pushes);
        return [
          pushes,
          expectedResidue(gossip),
          residueOf(gossip),
          pushes === 1 ? "-" : residueOf(withFeedback(n, pushes - 1)),
        ];
      }),
      note: `${conditions(runs)} An infected process pushes fanOut times in gossip, and on average k + 1 times in rumour mongering. Formula for large n: s = e^(-pushes(1-s)).`,
    },
  ],
});
