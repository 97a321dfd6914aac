// What changes in a campaign of black boxes, whose determinism the simulator can't enforce.
import type { Verdict } from "../../checkers/index.ts";
import { undecided } from "../../checkers/properties/verdict.ts";
import type { BlackBoxes } from "../engine/black-box.ts";
import type { BoxCaveats, InternalRunResult, RunResult } from "../engine/run-input.ts";
import { joinSummaries } from "./box-summary.ts";

/** The caveats of several runs. The earliest reasons are kept, so it doesn't matter how the runs are grouped. */
const joinCaveats = (one: BoxCaveats | undefined, other: BoxCaveats): BoxCaveats => ({
  escape: one?.escape ?? other.escape,
  idle: one?.idle ?? other.idle,
  succeeded: { ...one?.succeeded, ...other.succeeded },
  broken: { ...other.broken, ...one?.broken },
  summary: joinSummaries([one?.summary, other.summary]),
  notTried: [...new Set([...(one?.notTried ?? []), ...other.notTried])]
    .slice(0, notTriedMax + 1)
    .fill("and more", notTriedMax),
});

const notTriedMax = 40;

/** A result without its violations, if a second run with the same choices differs. */
const ifRepeatable = (result: InternalRunResult, again: RunResult, seed: number): InternalRunResult => {
  if (again.hash === result.hash) return result;
  const seen = result.violations[0] === undefined ? "" : ` The first time, ${result.violations[0].clause}`;
  const { suspects = "" } = result.caveats!;
  const why = `seed ${seed} gave two different runs, so something escapes the simulation.${seen}${suspects && `\nAlso, ${suspects}`}`;
  return { ...result, violations: [], caveats: joinCaveats(result.caveats, { escape: why, notTried: [] }) };
};

/** Repeats the first run and each failing one, and adds the caveats to those of the earlier runs. */
export const admitRun: BlackBoxes["admit"] = (totals, result, again, seed) => {
  const isRepeated = totals.caveats === undefined || result.violations.length > 0;
  const admitted = isRepeated ? ifRepeatable(result, again(), seed) : result;
  totals.caveats = joinCaveats(totals.caveats, admitted.caveats!);
  return admitted;
};

/**
 * Weakens a verdict by what the runs have left out. A violation stands. Like an undecided verdict, it names what was
 * replaced or missing, which may be its cause. That is all but `untriedFaults`.
 */
export const withBoxCaveats = (
  verdict: Verdict,
  caveats: BoxCaveats | undefined,
  untriedFaults: readonly string[] = [],
): Verdict => {
  if (caveats === undefined) return verdict;
  const replaced = caveats.notTried.filter((what) => !untriedFaults.includes(what));
  const suspects = replaced.length > 0 && { notTried: replaced.join("; ") };
  if (verdict.verdict === "violated") return { ...verdict, ...suspects };
  const { broken = {}, succeeded = {} } = caveats;
  const [name] = Object.keys(broken)
    .filter((one) => succeeded[one] !== true)
    .sort();
  const why = caveats.escape ?? (verdict.exercised === 0 ? caveats.idle : undefined) ?? (name && broken[name]);
  if (why !== undefined) return { ...undecided(verdict, why), ...suspects };
  if (verdict.verdict !== "holds") return { ...verdict, ...suspects };
  const notTried = [verdict.notTried ?? [], caveats.notTried].flat().join("; ");
  return notTried === "" ? verdict : { ...verdict, notTried };
};
