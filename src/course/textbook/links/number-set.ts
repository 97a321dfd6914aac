/**
 * A set of natural numbers that is filled almost in order: all numbers below `next`, and a few in `beyond`. It records
 * the sequence numbers received from one sender in bounded space; the book's set grows forever.
 */
export interface NumberSet {
  next: number;
  readonly beyond: number[];
}

/** An empty set. */
export const emptyNumberSet = (): NumberSet => ({ next: 0, beyond: [] });

/** Whether a number is in the set. */
export const hasNumber = ({ next, beyond }: NumberSet, number: number): boolean =>
  number < next || beyond.includes(number);

/** Adds a number to the set. */
export const addNumber = (set: NumberSet, number: number): void => {
  if (hasNumber(set, number)) return;
  if (number !== set.next) {
    set.beyond.push(number);
    return;
  }
  set.next++;
  while (set.beyond.includes(set.next)) set.beyond.splice(set.beyond.indexOf(set.next++), 1);
};
