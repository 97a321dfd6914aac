import { mutantsAreFound } from "../../../../test/conformance/mutants.ts";
import { raftMutants } from "./known-bugs.ts";
import { raftScenarios } from "./scenarios/index.ts";

mutantsAreFound(raftMutants, raftScenarios);
