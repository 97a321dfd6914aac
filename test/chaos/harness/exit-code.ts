/** 0: passed. 1: a check failed or a fault never occurred. 2: undecided. */
export const exitCodeOf = ({
  violations,
  neverHappened,
  unknowns,
}: Record<"violations" | "neverHappened" | "unknowns", readonly string[]>): number => {
  if (violations.length > 0 || neverHappened.length > 0) return 1;
  return unknowns.length > 0 ? 2 : 0;
};
