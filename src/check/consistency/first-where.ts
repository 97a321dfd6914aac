/** Binary search: the first index at which `test` is true, or the length. It must be true from there on. */
export const firstWhere = <Item>(items: ArrayLike<Item>, test: (item: Item) => boolean): number => {
  let [from, to] = [0, items.length];
  while (from < to) {
    const middle = (from + to) >> 1;
    if (test(items[middle]!)) to = middle;
    else from = middle + 1;
  }
  return from;
};
