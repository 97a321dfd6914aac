import type { Edit } from "../../model/index.ts";
import type { RunSource } from "../engine/run-input.ts";

/** The decision that makes a run harsh. Replay strings contain its name. */
export const harshDecision = "harsh";

export const isHarshEdit = ({ name }: Edit): boolean => name === harshDecision;

/** One seed in so many keeps the scenario's own settings. */
const plainEvery = 4;

/**
 * The run that a search makes of a seed. Harshness is an edit and not a draw, so a seed alone always names the run
 * that the scenario describes, in links and replay strings too.
 */
export const searchedSource = (seed: number): RunSource => ({
  kind: "seed",
  seed,
  edits: seed % plainEvery === 1 ? [] : [{ name: harshDecision, which: 0, count: 0, value: 1 }],
});
