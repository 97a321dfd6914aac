/** Whoever reads this has to
 * decode it: the process waits for ever. */
export const waits = "a fault of ours";

/** There is no leader, and it is no longer known who was. Nobody asks. */
export const file = (path: string): string => `${path} is no JSON, said again`;
