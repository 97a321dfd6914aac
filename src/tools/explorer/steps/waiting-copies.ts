// If each duplicate of a message causes an indication, any number of them can pile up behind one unsynced write. A
// property can count them, so they cannot be merged. The search bounds them instead, and its verdicts say so.
import { applyFrame, copyImage, equal } from "../../../model/index.ts";
import type { VolatileImage } from "../../../model/runtime/volatile-image.ts";
import type { NodeImage } from "../states/node-image.ts";

const copiesMax = 2;

export const waitingCopiesText: string = `deliveries that change no state and repeat an indication or notice while ${copiesMax} equal ones wait for the disk`;

const observableIn = ({ held }: NodeImage) => held.flatMap(({ output }) => (output.kind === "message" ? [] : output));

const copiesOf = (output: unknown, outputs: readonly unknown[]): number =>
  outputs.filter((other) => equal(output, other)).length;

/** What the modules of a process can read. */
const contentOf = ({ volatile, durable, frames }: NodeImage): unknown => {
  const disk = copyImage(durable);
  for (const frame of frames) applyFrame(disk, frame);
  return [(volatile as VolatileImage).states, disk];
};

/**
 * Whether a delivery has changed no state, and has repeated an output of which `copiesMax` were waiting before it. A sync
 * always ends that wait, so no delivery is left out for good. `before` is only read if needed.
 */
export const exceedsWaitingCopies = (before: () => NodeImage, after: NodeImage): boolean => {
  const outputs = observableIn(after);
  const piled = outputs.filter((output) => copiesOf(output, outputs) > copiesMax);
  if (piled.length === 0) return false;
  const earlier = before();
  const waited = observableIn(earlier);
  const isRepeated = (output: unknown): boolean =>
    copiesOf(output, waited) >= copiesMax && copiesOf(output, outputs) > copiesOf(output, waited);
  return piled.some(isRepeated) && equal(contentOf(earlier), contentOf(after));
};
