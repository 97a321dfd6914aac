/** Replaces `removed` items at `index` by the items of the new array from `index` up to `end`. */
export interface Splice {
  readonly index: number;
  removed: number;
  end: number;
}

/** How far to look for the next pair of equal items. */
const distanceMax = 1_100;

/**
 * Splices that turn one array into another, if they are performed in order. It takes linear time. The searches only make
 * the result shorter: it is right whatever they find.
 */
export const splicesBetween = (
  before: readonly unknown[],
  after: readonly unknown[],
  isSame: (after: unknown, before: unknown) => boolean,
): readonly Splice[] => {
  let searchesLeft = 4 * (before.length + after.length) + distanceMax;
  const meet = (old: number, now: number): boolean =>
    old < before.length && now < after.length && isSame(after[now], before[old]);
  const gapAt = (old: number, now: number): readonly [removed: number, added: number] => {
    if (old === before.length || now === after.length) return [before.length - old, after.length - now];
    const leftMax = Math.min(distanceMax, Math.max(before.length - old, after.length - now));
    for (let distance = 1; distance < leftMax && searchesLeft-- > 0; distance++) {
      if (meet(old + distance, now + distance)) return [distance, distance];
      if (meet(old + distance, now)) return [distance, 0];
      if (meet(old, now + distance)) return [0, distance];
    }
    // The items may have moved further than the search goes.
    const surplus = before.length - old - (after.length - now);
    const removed = Math.max(surplus, 0);
    const added = Math.max(-surplus, 0);
    return surplus !== 0 && meet(old + removed, now + added) ? [removed, added] : [1, 1];
  };
  const splices: Splice[] = [];
  for (let old = 0, now = 0; old < before.length || now < after.length;) {
    if (meet(old, now)) {
      old++;
      now++;
      continue;
    }
    const [removed, added] = gapAt(old, now);
    if (splices.at(-1)?.end !== now) splices.push({ index: now, removed: 0, end: now });
    const splice = splices.at(-1)!;
    splice.removed += removed;
    splice.end += added;
    old += removed;
    now += added;
  }
  return splices;
};
