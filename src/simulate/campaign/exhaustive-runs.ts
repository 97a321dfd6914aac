import { Odometer } from "../../model/index.ts";
import { type RunSource, runWith } from "../engine/run.ts";
import type { RunResult } from "../engine/run-input.ts";
import { crashesUnsaid } from "../faults/fault-plan.ts";
import type { Prepared } from "../scenario/prepare.ts";
import type { CampaignOptions } from "./campaign.ts";
import type { Tally } from "./tally.ts";

const exhaustiveRunsMax = 50_000_000;
const eventsMax = 10_000;

/** The most faults of a run, in an enumeration of every order of events. */
export interface FaultLevel {
  readonly crashes: number;
  /** Messages lost, repeated or forged. */
  readonly messages: number;
}

/** How far an enumeration came. */
export interface Enumeration {
  /** The last level of which every run was tried; null where that is none. */
  readonly level: FaultLevel | null;
  /** Whether more faults could not have occurred in any run. */
  readonly isWhole: boolean;
}

const messageFaults = ["loss", "duplicate", "forgery"];

const messageFaultsOf = ({ struck }: RunResult): number =>
  messageFaults.reduce((sum, fault) => sum + (struck.get(fault) ?? 0), 0);

/** What the model allows at the most, however many runs there are time for. */
const mostOf = ({ setup, model, dials }: Prepared): FaultLevel => {
  const isLossy = model.network !== "reliable" && dials.loss + dials.duplication + dials.forgery > 0;
  const messages = isLossy ? Number.POSITIVE_INFINITY : 0;
  if (setup.faults?.crashes !== undefined) return { crashes: setup.faults.crashes, messages };
  if (model.nodes === "byzantine") return { crashes: 0, messages };
  return {
    crashes: model.nodes === "crash-recovery" ? Number.POSITIVE_INFINITY : (setup.f ?? crashesUnsaid),
    messages,
  };
};

/**
 * No fault, then one crash, one fault of a message, one of each, then both kinds in turn one more. `reached` is what runs of
 * this level had at the most: a limit that none of them met need not be raised. Null where neither need be.
 */
const nextLevel = ({ crashes, messages }: FaultLevel, reached: FaultLevel, most: FaultLevel): FaultLevel | null => {
  if (crashes === 1 && messages === 0 && most.messages > 0) return { crashes: 0, messages: 1 };
  const mayCrash = crashes < most.crashes && reached.crashes === crashes;
  const mayLose = messages < most.messages && reached.messages === messages;
  if (mayCrash && (crashes < messages || crashes === 0 || !mayLose)) return { crashes: crashes + 1, messages };
  return mayLose ? { crashes, messages: messages + 1 } : null;
};

/** Tries every run of one level; tells how many faults a run had at the most, or null where it did not come to the end. */
const runLevel = (
  prepared: Prepared,
  level: FaultLevel,
  options: CampaignOptions,
  tally: Tally,
  done: () => boolean,
): FaultLevel | null => {
  const odometer = new Odometer();
  const spentBefore = tally.budgetSpent;
  let [crashes, messages] = [0, 0];
  do {
    if (
      tally.runs >= Math.min(options.runs ?? exhaustiveRunsMax, exhaustiveRunsMax) ||
      (tally.runs > 0 && options.expired?.() === true)
    )
      return null;
    const shape: RunSource = { kind: "path", path: [], crashesMax: level.crashes, lossesMax: level.messages };
    const result = runWith(prepared, shape, odometer, { ...options, eventsMax: options.eventsMax ?? eventsMax });
    tally.add({ ...shape, path: odometer.path() }, result);
    crashes = Math.max(crashes, result.struck.get("crash") ?? 0);
    messages = Math.max(messages, messageFaultsOf(result));
    options.progress?.(tally.runs, tally.found.size, tally.found);
    if (done()) return null;
  } while (odometer.next());
  return tally.budgetSpent === spentBefore ? { crashes, messages } : null;
};

/**
 * Enumerates every order of events of a scenario, level by level: first without faults, then with more and more of them,
 * until the time or the runs are used up, or more faults cannot occur. Without a bound on either it ends with the first
 * level that has a fault of each kind. `done` says that nothing more can be learnt.
 */
export const runEveryChoice = (
  prepared: Prepared,
  options: CampaignOptions,
  tally: Tally,
  done: () => boolean,
): Enumeration => {
  const { crashesMax, lossesMax, expired, runs } = options;
  const most = mostOf(prepared);
  if (crashesMax !== undefined || lossesMax !== undefined) {
    const level = {
      crashes: crashesMax ?? Math.min(most.crashes, prepared.setup.f ?? 0),
      messages: lossesMax ?? Math.min(most.messages, 1),
    };
    const reached = runLevel(prepared, level, options, tally, done);
    return { level: reached === null ? null : level, isWhole: false };
  }
  const isBounded = expired !== undefined || runs !== undefined;
  let complete: FaultLevel | null = null;
  for (let level: FaultLevel | null = { crashes: 0, messages: 0 }; level !== null; ) {
    const reached = runLevel(prepared, level, options, tally, done);
    if (reached === null) return { level: complete, isWhole: false };
    complete = level;
    const hasEach = level.crashes >= Math.min(1, most.crashes) && level.messages >= Math.min(1, most.messages);
    level = nextLevel(level, reached, most);
    if (level !== null && !isBounded && hasEach) return { level: complete, isWhole: false };
  }
  return { level: complete, isWhole: true };
};
