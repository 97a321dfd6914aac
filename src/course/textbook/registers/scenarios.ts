import type { AnyScenario } from "../../../tools/simulator/index.ts";
import {
  atomicRegisterScenario,
  evenAtomicRegisterScenario,
  loggedAtomicRegisterScenario,
  oneWriterRegisterScenario,
} from "./atomic-register.scenario.ts";
import { maskingRegisterScenario, signedRegisterScenario } from "./byzantine.scenario.ts";
import { ivyScenario, sequentialMemoryScenario } from "./memory.scenario.ts";
import {
  evenRegularRegisterScenario,
  quorumsScenario,
  readOneWriteAllScenario,
  regularRegisterScenario,
} from "./regular-register.scenario.ts";

export { registersMutants } from "./known-bugs.ts";

/** The lab's register scenarios. */
export const registersScenarios: readonly AnyScenario[] = [
  quorumsScenario,
  readOneWriteAllScenario,
  regularRegisterScenario,
  evenRegularRegisterScenario,
  oneWriterRegisterScenario,
  atomicRegisterScenario,
  evenAtomicRegisterScenario,
  loggedAtomicRegisterScenario,
  maskingRegisterScenario,
  signedRegisterScenario,
  sequentialMemoryScenario,
  ivyScenario,
];
