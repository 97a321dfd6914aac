import type { Flight } from "./clip.ts";

/** The share of its way that a message has covered at a time. */
export const shareAt = ({ path }: Pick<Flight, "path">, atUs: number): number => {
  const at = Math.max(
    0,
    path.findLastIndex((key) => key.atUs <= atUs),
  );
  const from = path[at]!;
  const to = path[at + 1];
  if (to === undefined || atUs <= from.atUs) return from.share;
  return from.share + ((to.share - from.share) * (atUs - from.atUs)) / (to.atUs - from.atUs);
};
