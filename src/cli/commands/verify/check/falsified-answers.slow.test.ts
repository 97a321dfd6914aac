import { describe, expect, it } from "vitest";
import { drawing } from "../../../../../test/support/drawing.ts";
import { fixedAndFreshSeeds, runsOf } from "../../../../../test/support/scale.ts";
import { claimOf, holdHistory } from "./hold-history.ts";
import { parseHistory } from "./parse-history.ts";
import * as oracles from "./test-support/oracles.ts";
import { type Call, type Draw, pick, type Request } from "./test-support/reference-objects.ts";
import { json, type Spelled, spellings } from "./test-support/spellings.ts";
import { type Workload, workloads } from "./test-support/workloads.ts";

const verdictOf = async ({ model, consistency, initial }: Workload, { files, functions }: Spelled): Promise<string> => {
  const { history } = parseHistory(files, { functions });
  const claim = await claimOf(history, { model, ...(consistency && { consistency }) }, "history");
  const budget = {
    seconds: Number.POSITIVE_INFINITY,
    bytesMax: 1e8,
    initial,
    sequentialKeys: false,
    linearizableKeys: false,
  };
  return holdHistory(history, claim, budget).verdict;
};

/** The history with one answer changed so that the oracle rejects it; undefined if a few attempts find none. */
const falsifiedHistory = (workload: Workload, history: readonly Call[], draw: Draw): readonly Call[] | undefined => {
  const { falsify = ({ answer }) => oracles.falsified(answer, draw) } = workload;
  for (let attempt = 0; attempt < 20; attempt++) {
    const at = draw(history.length);
    const call = history[at]!;
    if (call.outcome !== "ok" || (call.answer === undefined && call.f !== "transfer")) continue;
    const changed = history.with(at, { ...call, answer: falsify(call, draw) });
    if (!workload.accepts(changed)) return changed;
  }
  return undefined;
};

const hasSessions = ({ model, consistency = "" }: Workload): boolean =>
  model === "kafka" || /sequential|session|your|monotonic|follow/.test(consistency);

const padded = (history: readonly Call[], padding: Request): readonly Call[] => [
  ...Array.from(
    { length: 20 },
    (_, at): Call => ({ ...padding, process: 0, outcome: "info", answer: undefined, start: 2 * at, end: 2 * at + 1 }),
  ),
  ...history.map((call) => ({ ...call, start: call.start + 40, end: call.end + 40 })),
];

interface Trial {
  readonly seeds: number;
  conditionsOf(seed: number): oracles.Conditions;
  /** Whether a history is padded, and written in one spelling instead of all. */
  readonly isHard: boolean;
}

/** Fails on a wrong verdict. Returns the smaller share of decided histories, among correct and falsified ones. */
const decidedShare = async (workload: Workload, { seeds, conditionsOf, isHard }: Trial): Promise<number> => {
  const decided = { correct: [] as boolean[], falsified: [] as boolean[] };
  for (const seed of fixedAndFreshSeeds(seeds)) {
    const draw = drawing(seed);
    const correct = workload.generate(draw, conditionsOf(seed));
    expect(workload.accepts(correct), `seed ${seed}: the oracle rejects ${json(correct)}`).toBe(true);
    const histories = [
      ["correct", correct, "violated"],
      ["falsified", falsifiedHistory(workload, correct, draw), "holds"],
    ] as const;
    for (const [kind, plain, wrong] of histories) {
      const history = plain && isHard && workload.padding ? padded(plain, workload.padding) : plain;
      const all = Object.entries(spellings);
      for (const [name, spell] of isHard ? [pick(draw, all)] : all) {
        const spelled = history && spell(history, draw, !hasSessions(workload));
        if (spelled === undefined) continue;
        const verdict = await verdictOf(workload, spelled).catch((thrown: Error) => thrown.message);
        // A share of few histories varies too much for new seeds.
        if (seed <= seeds) decided[kind].push(verdict !== "unknown");
        if (verdict === wrong || !["holds", "violated", "unknown"].includes(verdict))
          expect.fail(
            `seed ${seed}, ${kind}, ${name}: ${verdict}\n${spelled.files.map(({ text }) => text).join("\n")}`,
          );
      }
    }
  }
  return Math.min(...Object.values(decided).map((all) => all.filter(Boolean).length / all.length));
};

describe.each(
  workloads.map((one) => [[one.model, one.consistency, one.variant].filter(Boolean).join(", "), one] as const),
)("%s: a correct history is never violated and a falsified one never holds", (_name, workload) => {
  const { isRarelyDecided = false, needsUniqueValues = false } = workload;

  it("in every spelling", async () => {
    const seeds = runsOf(4, 100) * (isRarelyDecided ? 3 : 1);
    const conditionsOf = () => ({ repeats: false, timeouts: 1 });
    // A checker that never decides would pass the rest of this test.
    expect(await decidedShare(workload, { seeds, conditionsOf, isHard: false })).toBeGreaterThan(
      isRarelyDecided ? 0.1 : 0.45,
    );
  });

  it("with repeated values and many timeouts", async () => {
    const conditionsOf = (seed: number) => ({
      repeats: seed % (needsUniqueValues ? 2 : 4) > 0,
      timeouts: seed % 3 === 0 ? 1 : 3,
    });
    expect(await decidedShare(workload, { seeds: runsOf(30, 1_000), conditionsOf, isHard: true })).toBeGreaterThan(
      isRarelyDecided ? 0 : 0.1,
    );
  });
});
