import type { ChangesRequest } from "../leases/coordination-types.ts";

/** The revisions after `after` up to `last`, without the first `skip` changes. */
interface Stretch {
  readonly after: number;
  readonly skip: number;
  last: number;
}

/** Reading this many revisions costs about as much as finding one in the history. */
const gapMax = 256;

/** The parts of the history that a request must read, ascending and disjoint. */
export const stretchesOf = ({ after, skip = 0, changedAt }: ChangesRequest): readonly Stretch[] => {
  if (changedAt === undefined) return [{ after, skip, last: Number.MAX_SAFE_INTEGER }];
  const stretches: Stretch[] = [];
  for (const revision of changedAt) {
    const previous = stretches.at(-1);
    if (revision <= (previous?.last ?? after)) continue;
    if (previous !== undefined && revision - previous.last <= gapMax) previous.last = revision;
    else stretches.push({ after: revision - 1, skip: revision === after + 1 ? skip : 0, last: revision });
  }
  return stretches;
};
