import {
  type ConsistencyModel,
  consistencyModels,
  historyModels,
  type ObjectConsistency,
  objectConsistencies,
  type TransactionWorkload,
} from "../../../../tools/checkers/index.ts";

const workloads: readonly TransactionWorkload[] = ["list-append", "rw-register"];

/** Whether a model is a transaction workload. `list-append` is both an object and a workload. */
export const isWorkload = (model: string): model is TransactionWorkload =>
  (workloads as readonly string[]).includes(model);

/** Whether a consistency model is for transactions. */
export const isOfTransactions = (consistency: string): consistency is ConsistencyModel =>
  (consistencyModels as readonly string[]).includes(consistency);

/** Whether a consistency model is for single objects. */
export const isOfObjects = (consistency: string): consistency is ObjectConsistency =>
  (objectConsistencies as readonly string[]).includes(consistency);

/** The objects and workloads that `quorate check` knows. */
export const checkableModels: readonly string[] = [
  ...new Set([...historyModels.map(({ name }) => name), ...workloads]),
];

/** The textbook's `tracePropertyNames`. They are repeated here so that the check of a history loads no textbook. */
export const checkableTraceProperties: readonly string[] = [
  "BEB1",
  "BEB2",
  "BEB3",
  "RB1",
  "RB2",
  "RB3",
  "RB4",
  "URB1",
  "URB2",
  "URB3",
  "URB4",
  "FRB5",
  "CRB5",
  "TOB5",
  "UTOB5",
  "gap-free",
  "PFD1",
  "PFD2",
  "EPFD1",
  "EPFD2",
  "order",
  "accuracy",
];

/** The consistency models for histories, and the properties for recorded runs. */
export const checkableConsistencies: readonly string[] = [
  ...objectConsistencies,
  ...consistencyModels,
  ...checkableTraceProperties,
];
