import type { Edit } from "../../../model/index.ts";
import type { RunSource } from "../engine/run-input.ts";
import { byRoundEdit, isByRoundEdit } from "../faults/rounds/round-runs.ts";
import { tinyLimitsEdit } from "../scenario/tiny-limits.ts";
import { isShapeEdit, type Shape, shapeEdit } from "./shapes/shape.ts";

/** The name of the decision that makes a run harsh. Replay strings contain it, so it must not change. */
export const harshDecision = "harsh";

export const isHarshEdit = ({ name }: Edit): boolean => name === harshDecision;

const harshEdit: Edit = { name: harshDecision, which: 0, count: 0, value: 1 };

/** Every fourth seed gives a run that is not harsh, with the scenario's own settings. */
export const plainEvery = 4;

const isPlainSeed = (seed: number): boolean => seed % plainEvery === 1;

/**
 * The source of the run that a random search performs for a seed. Whether the run is harsh is recorded as a separate
 * edit, and is not drawn from the seed. A seed without edits therefore always gives the plain run, including in links
 * and replay strings.
 */
export const searchedSource = (seed: number): RunSource => ({
  kind: "seed",
  seed,
  edits: isPlainSeed(seed) ? [] : [harshEdit],
});

/** The source of a harsh run that draws its faults for each round. Without `roundOf`, it is an ordinary harsh run. */
export const byRoundSource = (seed: number): RunSource => ({ kind: "seed", seed, edits: [harshEdit, byRoundEdit] });

export const shapedSource = (seed: number, shape: Shape): RunSource => ({
  kind: "seed",
  seed,
  edits: [harshEdit, shapeEdit(shape)],
});

/** Shrinking may set its value to 0 again. */
const isTinyLimitsEdit = ({ name, value }: Edit): boolean => value === 1 && name === tinyLimitsEdit.name;

/** Whether an edit chooses the kind of run. A search makes such edits, and shrinking makes the others. */
export const isSearchEdit = (edit: Edit): boolean =>
  isHarshEdit(edit) || isByRoundEdit(edit) || isShapeEdit(edit) || isTinyLimitsEdit(edit);

/** The source of the run that a search made, given the edits of its shrunk counterexample. */
export const unshrunkSource = (seed: number, edits: readonly Edit[]): RunSource => {
  const ofKind = edits.filter((edit) => isByRoundEdit(edit) || isShapeEdit(edit));
  const ofSwarm = edits.some(({ name }) => name === tinyLimitsEdit.name) ? [tinyLimitsEdit] : [];
  const isPlain = ofKind.length === 0 && isPlainSeed(seed);
  return { kind: "seed", seed, edits: [...(isPlain ? [] : [harshEdit]), ...ofKind, ...ofSwarm] };
};
