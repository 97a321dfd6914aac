import type { LocalTransitions } from "../steps/local-transitions.ts";
import type { Prediction } from "./prediction.ts";
import type { SampledSteps } from "./sampled-steps.ts";
import type { Symmetry } from "./symmetry.ts";

/**
 * Checks the symmetry on every predicted step, before local states are merged. The reduced search cannot do this check
 * itself, because it skips steps. A failure sets `symmetry.refusal`. If `sample` is given, the permuted images of each
 * step are added to the sample.
 *
 * Source: Emerson, Jha, Peled 1997, Combining partial order and symmetry reductions.
 */
export const permutePrediction = (
  prediction: Prediction,
  local: LocalTransitions,
  symmetry: Symmetry,
  sample: SampledSteps | null,
): void => {
  const done = new Set<number>();
  const open = (): [state: number, event: number][] =>
    prediction.reach.flatMap(({ states }) =>
      states.flatMap((state) =>
        [...prediction.messagesIn(state), ...prediction.ownOf(state)]
          .filter((event) => prediction.has(state, event) && !done.has(local.row(state, event)))
          .map((event): [number, number] => [state, event]),
      ),
    );
  for (let left = open(); left.length > 0; left = open()) {
    const before = done.size;
    for (const [state, event] of left) {
      if (!symmetry.knows(state)) continue;
      symmetry.learnOwn(state);
      if (!symmetry.knows(event)) continue;
      const row = local.row(state, event);
      done.add(row);
      symmetry.learnRow(state, event, row);
      if (symmetry.refusal !== null) return;
      if (sample !== null) for (const [renamed, at] of symmetry.imagesOf(state, event)) sample.add(renamed, at);
    }
    if (done.size === before) return symmetry.refuse("a predicted step has no permuted counterpart");
  }
};
