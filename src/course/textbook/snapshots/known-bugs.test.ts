import { mutantsAreFound } from "../../../../test/conformance/mutants.ts";
import { snapshotsMutants, snapshotsScenarios } from "./scenarios.ts";

mutantsAreFound(snapshotsMutants, snapshotsScenarios);
