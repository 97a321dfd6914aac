import type { KnownOptions, Remedies } from "../../../model/arguments/unknown-options.ts";
import type { ErasedModule, SystemModel } from "../../../model/index.ts";
import type { AnyProperty } from "../../checkers/index.ts";
import type { Call, Goal, Process, Scenario, Script, Setup } from "./scenario.ts";
import { dialNames } from "./settings.ts";

// Users' files are loaded without a type check. These lists detect misspelt fields, which would silently weaken a
// search.

/** The fields of a system model. */
export const modelFields: KnownOptions<SystemModel> = { network: true, nodes: true, timing: true };

/** The fields of a scenario. */
export const scenarioFields: KnownOptions<Scenario> = {
  id: true,
  title: true,
  about: true,
  labels: true,
  views: true,
  model: modelFields,
  alsoModels: true,
  notClaimed: true,
  parameters: true,
  setup: true,
  stateSearches: true,
  tellingRun: true,
  moreTellingRuns: true,
  counterexamples: true,
};

/** The fields of what a scenario's `setup` returns. */
export const setupFields: KnownOptions<Setup> = {
  processes: true,
  workload: true,
  properties: true,
  goals: true,
  swarm: true,
  shape: true,
  plan: true,
  f: true,
  vocabulary: true,
  roundOf: true,
  distancesMs: true,
  windowMs: true,
  patienceMs: true,
  adversary: true,
  adversaryIn: true,
  notTried: true,
  dials: Object.fromEntries(dialNames.map((name) => [name, true])),
  bounds: { limits: true, dormant: true, settles: true, foreseenMax: true },
  // `setupErrors` rejects unknown fields of the fault budget.
  faults: true,
};

const remediesFor = (fields: object, remedy: string): Remedies =>
  new Map(Object.keys(fields).map((name) => [name, remedy]));

/** For a field of the scenario that its `setup` returns. */
export const belongsInScenario: Remedies = remediesFor(scenarioFields, "Move it into scenario({ … }), beside `setup`.");

/** For a field of the setup that is given to the scenario. */
export const belongsInSetup: Remedies = remediesFor(setupFields, "Move it into the object that `setup` returns.");

/** The fields of a property, each with the type of its value. */
export const propertyFields: { readonly [Name in keyof AnyProperty]-?: "string" | "boolean" | "function" | "object" } =
  {
    id: "string",
    name: "string",
    kind: "string",
    text: "string",
    port: "string",
    init: "function",
    on: "function",
    canonical: "function",
    inspect: "function",
    view: "object",
    pending: "function",
    lasting: "boolean",
    auxiliary: "boolean",
    refutedBy: "string",
    end: "function",
  };

export const processFields: KnownOptions<Process> = {
  name: true,
  stack: true,
  startsAtMs: true,
  leavesAtMs: true,
  knows: true,
  nameInSteps1: true,
};

export const moduleFields: KnownOptions<ErasedModule> = {
  name: true,
  source: true,
  marks: true,
  disk: true,
  keptTwice: true,
  init: true,
  start: true,
  joined: true,
  settled: true,
  idle: true,
  whenever: true,
  passesOn: true,
  upon: true,
};

export const scriptFields: KnownOptions<Script> = { node: true, calls: true, resumes: true };

export const callFields: KnownOptions<Call> = { request: true, args: true, afterMs: true, until: true };

export const goalFields: KnownOptions<Goal> = { id: true, text: true, reached: true, avoids: true };
