// The layout of a state record: a header with the offsets below, one local state per node, the number of network items,
// and then the items in ascending order.

/** The low word of the fingerprint. */
export const atLow = 0;
/** The high word of the fingerprint. */
export const atHigh = 1;
/** The state's number, in order of discovery. */
export const atNumber = 2;
/** The number of steps from an initial state. */
export const atDepth = 3;
/** The atom of the remaining budgets. */
export const atBudget = 4;
/** The atom of the monitor state. */
export const atMonitor = 5;
/** The first local state. */
export const atNodes = 6;
