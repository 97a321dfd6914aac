import { type Choices, clone, equal } from "../../../model/index.ts";
import type { NodeImage } from "../states/node-image.ts";
import { recordSharing, revive } from "./local-sharings.ts";
import { NodeStep, type StepOptions } from "./node-step.ts";

/** Choices that throw on any random draw. This aborts the trial `settle` step, since a step that draws is not idle. */
const noDraws = {
  below: () => {
    throw new Error("the step makes a random draw");
  },
} as unknown as Choices;

const settlingOf = ({ volatile }: NodeImage): readonly string[] =>
  (volatile as { readonly settling: readonly string[] } | null)?.settling ?? [];

/**
 * Clears a process's pending `settle` event if that event would do nothing, and otherwise returns the image unchanged.
 * This is safe because a module's reaction to `settle` depends only on its state and disk, and any handler that changes
 * those requests a new `settle`. Keeping the idle event would only double the number of states.
 */
export const withoutIdleSettle = (options: StepOptions, image: NodeImage): NodeImage => {
  if (settlingOf(image).length === 0) return image;
  const copy = revive(clone(recordSharing(image)));
  const step = new NodeStep({ ...options, looksInside: true, narrates: false }, copy, noDraws);
  const rested: NodeImage = { ...image, volatile: { ...(image.volatile as object), settling: [] } };
  try {
    const after = step.run({ kind: "settle" });
    return step.effects.length === 0 && equal(recordSharing(after), recordSharing(rested)) ? rested : image;
  } catch {
    // Keep the event. The search reports the error when it takes that step.
    return image;
  }
};
