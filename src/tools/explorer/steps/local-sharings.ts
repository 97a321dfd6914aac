// Which objects a process shares is part of its state: handlers, invariants and goals can all tell.
import type { VolatileImage } from "../../../model/runtime/volatile-image.ts";
import type { NodeImage } from "../states/node-image.ts";
import { restoreSharing, type Sharing, sharingOf } from "../states/sharing.ts";

/** A local state as it is stored. */
interface StoredImage extends NodeImage {
  readonly sharing?: Sharing;
}

/** The state of each module. Modules pass only frozen objects to each other. */
const rootsOf = ({ volatile }: NodeImage): readonly object[] =>
  ((volatile as VolatileImage | null)?.states ?? []).map(([, state]) => state);

/** Adds what an encoding would lose. */
export const recordSharing = (image: NodeImage): StoredImage => {
  const sharing = sharingOf(rootsOf(image));
  return sharing === "" ? image : { ...image, sharing };
};

/** Restores the sharing in a fresh copy of a stored state. */
export const revive = (copy: StoredImage): NodeImage => {
  if (copy.sharing === undefined) return copy;
  const { sharing, ...image } = copy;
  restoreSharing(rootsOf(image), sharing);
  return image;
};
