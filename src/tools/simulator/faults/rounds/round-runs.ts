import type { Edit } from "../../../../model/index.ts";
import type { RunInput } from "../../engine/run-input.ts";

/** The edit that makes a run draw its faults for each round. Replay strings contain it, so it must not change. */
export const byRoundEdit: Edit = { name: "by round", which: 0, count: 0, value: 1 };

export const isByRoundEdit = ({ name, value }: Edit): boolean => name === byRoundEdit.name && value === 1;

/** The name under which a run counts its faulty rounds. */
export const faultyRound = "faulty round";

/** Whether a campaign draws faults for each round in some of its runs. */
export const searchesByRound = ({ setup, dials }: Pick<RunInput, "setup" | "dials">): boolean =>
  setup.roundOf !== undefined && setup.roundOf !== null && dials.knobs === "harsh";

/**
 * Whether a run draws its faults for each round. Only an edit makes it so. The decision is a chance of 0 and not a
 * forced one, so that a saved run keeps it.
 */
export const isByRound = (input: RunInput): boolean =>
  input.schedule === "timed" && searchesByRound(input) && input.choices.chance(byRoundEdit.name, 0, 0, 0);

/** Makes the traitors twins if the budget allows that, because only twins can tell a valid lie in any round. */
export const withTwins = (input: RunInput): RunInput => {
  const { setup } = input;
  if (setup.faults?.behaviours?.includes("twins") !== true) return input;
  return { ...input, setup: { ...setup, faults: { ...setup.faults, behaviours: ["twins"] } } };
};
