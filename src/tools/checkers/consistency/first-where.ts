/**
 * Binary search for the first index at which `test` is true. Returns the length if there is none. `test` must also be
 * true for all later items.
 */
export const firstWhere = <Item>(items: ArrayLike<Item>, test: (item: Item) => boolean): number => {
  let from = 0;
  let to = items.length;
  while (from < to) {
    const middle = (from + to) >> 1;
    if (test(items[middle]!)) to = middle;
    else from = middle + 1;
  }
  return from;
};
