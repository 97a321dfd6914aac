/**
 * The expected number of periods until some member probes a crashed one, if the n − 1 others select targets at random. It
 * approaches e / (e − 1) ≈ 1.58 as the group grows (Das, Gupta, Motivala 2002).
 */
export const expectedDetectionPeriods = (n: number): number => {
  let missedByAll = 1;
  for (let prober = 1; prober < n; prober++) missedByAll *= 1 - 1 / (n - 1);
  return 1 / (1 - missedByAll);
};

/**
 * The time from a crash to the first suspicion, counted as the paper does: in which period after the crash was the failing
 * probe sent? The members' periods are not aligned with the crash, and the suspicion comes one whole period after the probe.
 */
export const detectionPeriods = (suspectedAfterMs: number, periodMs: number): number =>
  Math.max(1, Math.floor(suspectedAfterMs / periodMs));
