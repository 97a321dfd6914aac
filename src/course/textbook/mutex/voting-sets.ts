import type { NodeId, Site } from "../../../model/index.ts";

/** Perfect difference sets by n. Their rotations are the lines of a projective plane: any two share one point. */
const differenceSets: { readonly [n: number]: readonly number[] } = {
  3: [0, 1],
  7: [0, 1, 3],
  13: [0, 1, 3, 9],
  21: [0, 1, 4, 14, 16],
};

/**
 * The processes whose votes a process needs, itself included. Any two sets intersect. They have about √n members for n =
 * 3, 7, 13 and 21. Otherwise a set is a row and a column of a grid: about 2 √n members.
 */
export const votingSet = ({ nodes, self }: Site): readonly NodeId[] => {
  const own = nodes.indexOf(self);
  const offsets = differenceSets[nodes.length];
  if (offsets !== undefined) return offsets.map((offset) => nodes[(own + offset) % nodes.length]!);
  let width = 1;
  while (width * width < nodes.length) width++;
  return nodes.filter((_, at) => at % width === own % width || Math.floor(at / width) === Math.floor(own / width));
};
