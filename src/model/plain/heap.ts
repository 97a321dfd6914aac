// A binary heap in an array, so that it can be part of a state. Its first item is before all others.
//
// The store meters each comparison, so a change to their number changes where a replica pauses a sorted range.

type IsBefore<T> = (one: T, other: T) => boolean;

export const pushHeap = <T>(heap: T[], item: T, isBefore: IsBefore<T>): void => {
  let at = heap.length;
  while (at > 0) {
    const parent = (at - 1) >> 1;
    if (!isBefore(item, heap[parent]!)) break;
    heap[at] = heap[parent]!;
    at = parent;
  }
  heap[at] = item;
};

/** Drops the first item, and adds another. */
export const replaceFirst = <T>(heap: T[], item: T, isBefore: IsBefore<T>): void => {
  let at = 0;
  for (let child = 1; child < heap.length; child = 2 * at + 1) {
    if (child + 1 < heap.length && isBefore(heap[child + 1]!, heap[child]!)) child++;
    if (!isBefore(heap[child]!, item)) break;
    heap[at] = heap[child]!;
    at = child;
  }
  heap[at] = item;
};

/** Removes and returns the first item. The heap must not be empty. */
export const popHeap = <T>(heap: T[], isBefore: IsBefore<T>): T => {
  const first = heap[0]!;
  const last = heap.pop()!;
  if (heap.length > 0) replaceFirst(heap, last, isBefore);
  return first;
};
