import type { Performance } from "quorate/scenarios";
import type { CampaignResult, Dials, RunResult } from "quorate/simulate";

// A program that builds one of these types with the fields of 0.2.0 must still compile, so later fields are optional.
// This file is compiled, never run.

declare const campaignResult: Pick<
  CampaignResult,
  | "complete"
  | "counterexamples"
  | "deliveries"
  | "events"
  | "firstSource"
  | "hash"
  | "marks"
  | "model"
  | "parameters"
  | "runs"
  | "scenario"
  | "seed"
  | "struck"
  | "verdicts"
>;
campaignResult satisfies CampaignResult;

declare const performance: Pick<
  Performance,
  "text" | "wrong" | "claims" | "violations" | "isAsSaid" | "exercised" | "trace"
>;
performance satisfies Performance;

declare const dials: Pick<
  Dials,
  | "bandwidth"
  | "boundFactorMax"
  | "chaosDelayMsMax"
  | "clockOffsetMsMax"
  | "copyDelayMsMax"
  | "delayMsMax"
  | "delayMsMin"
  | "delays"
  | "driftPartsPerMillion"
  | "duplication"
  | "forgery"
  | "gstMs"
  | "knobs"
  | "loss"
  | "packetBytes"
  | "quantumMs"
  | "queueMax"
  | "severance"
  | "syncMsMax"
  | "syncMsMin"
>;
dials satisfies Dials;

declare const runResult: Pick<
  RunResult,
  | "deliveries"
  | "durationMs"
  | "ended"
  | "events"
  | "exercised"
  | "hash"
  | "judged"
  | "marks"
  | "overdue"
  | "plan"
  | "struck"
  | "trace"
  | "violations"
  | "writes"
>;
runResult satisfies RunResult;
