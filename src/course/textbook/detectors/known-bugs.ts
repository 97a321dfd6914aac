import type { Mutant } from "../../../tools/simulator/index.ts";
import type { BugNames } from "../bug-names.setup.ts";
import type { IncreasingTimeoutRules } from "./increasing-timeout.ts";
import type { PhiAccrualRules } from "./phi-accrual.ts";

const neverRaised: Partial<IncreasingTimeoutRules> = { raised: (delayMs) => delayMs };

/** Known bugs of detectors that the scenarios must find. */
export const detectorsMutants: readonly Mutant[] = [
  {
    id: "rpc/F3",
    scenario: "detectors/eventually-perfect",
    change: "An eventually perfect failure detector never increases its timeout.",
    rules: neverRaised,
    violates: ["EPFD2"],
  },
  {
    id: "detectors/fixed-timeout",
    scenario: "detectors/eventually-perfect",
    change: "The timeout never grows, although the bound on delays is unknown.",
    rules: neverRaised,
    violates: ["EPFD2"],
  },
  {
    id: "detectors/fixed-timeout-under-leader",
    scenario: "detectors/eventual-leader",
    change: "The timeout of the detector below the leader election is fixed.",
    rules: neverRaised,
    violates: ["ELD2"],
  },
  {
    id: "detectors/absolute-deviation",
    scenario: "detectors/phi-accrual",
    change: "φ is computed from the distance to the mean, so a short silence is suspicious too.",
    rules: { overdueMs: (silenceMs, meanMs) => Math.abs(silenceMs - meanMs) } satisfies Partial<PhiAccrualRules>,
    violates: ["PHI1"],
  },
  {
    id: "detectors/no-first-estimate",
    scenario: "detectors/phi-accrual",
    change: "The window starts empty, so a process that crashes before its first heartbeat is never suspected.",
    rules: { firstWindow: () => [] } satisfies Partial<PhiAccrualRules>,
    violates: ["EPFD1"],
  },
];

export const detectorsBugNames: BugNames = {
  "rpc/F3": "timeout-never-raised",
  "detectors/fixed-timeout-under-leader": "fixed-timeout",
};
