/*
 * Names that 0.1.0 exported from `quorate/simulate`. They keep working, and the documentation leaves them out. The
 * build marks each name as deprecated, with the notice above its list.
 */

/** @deprecated Internal to quorate. Use `runOnce` or `runWith` from `quorate/simulate`. */

// biome-ignore format: one name a line would take pages
export {
  Adversary, Carrier, causalPast, countEvents, declaredFaults, dialsOfRun, drawPlan, EventHeap, type HashCover,
  type Laws, type Loss, microseconds, neverArrives, type Owed, type PlanSite, Recorder, Simulation, sliceOf,
  type Word, wordsOf,
} from "../../tools/simulator/index.ts";
