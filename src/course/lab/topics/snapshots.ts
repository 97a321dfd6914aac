import { snapshotsMutants, snapshotsScenarios } from "../../textbook/snapshots/scenarios.ts";
import type { Topic } from "../topic.ts";

export const snapshotsTopic: Topic = {
  scenarios: snapshotsScenarios,
  mutants: snapshotsMutants,
};
