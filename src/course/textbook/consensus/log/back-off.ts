/** A few failed elections are normal after a fault, and are no sign of a slow network. */
const usualElectionsMax = 5;
/** With this many doublings, a timeout of 60 ms grows to four minutes. */
const doublingsMax = 12;

/**
 * The timeout after a number of elections that committed nothing. Delays are bounded eventually, but the bound is not
 * known, so a fixed timeout may end every election too early.
 */
export const backedOffMs = (initialMs: number, elections: number): number =>
  initialMs * (1 << Math.min(Math.max(0, elections - usualElectionsMax), doublingsMax));
