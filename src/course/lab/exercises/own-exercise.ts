import { isObject } from "../../../model/arguments/check-argument.ts";
import { type Module, type Nothing, stack } from "../../../model/index.ts";
import type { AnyProperty } from "../../../tools/checkers/index.ts";
import { messageWithLine } from "../../../tools/simulator/engine/exception-text.ts";
import { faultLimits } from "../../../tools/simulator/faults/fault-plan.ts";
import {
  type Prepared,
  prepare,
  runOnce,
  type Script,
  type Setup,
  UsageError,
} from "../../../tools/simulator/index.ts";
import { propertyFields } from "../../../tools/simulator/scenario/known-fields.ts";
import type { Exercise, ExerciseTest } from "../../textbook/exercise.setup.ts";
import { type HandInExports, handInScenario } from "./hand-in.ts";

/** The exercises among the exported values of a teacher's file. */
export const exercisesAmong = (values: readonly unknown[]): readonly Exercise[] => [
  ...new Set(values.filter((value) => isObject(value) && "starter" in value && "tests" in value) as Exercise[]),
];

const idle: Module<{ provides: Nothing; uses: Record<never, never>; state: object }> = {
  name: "idle",
  source: "no solution",
  init: () => ({}),
  upon: { request: {} },
};

/** Stacks that do nothing, for looking at an exercise's setup without a hand-in. */
export const idleHandIn = ({ roles }: Exercise): HandInExports =>
  Object.fromEntries(roles.map((role) => [role, stack(idle, {})]));

/** For each kind of fault: if the setup rules it out, what the setup needs. */
const remediesOf = ({ setup, model, dials }: Prepared) => {
  const { f, faults: budget = {}, processes } = setup;
  const limits = faultLimits({ nodes: processes.map((_, id) => id), model, f, budget, windowMs: 0 });
  const peer = processes.length < 2 && "use at least 2 processes";
  return {
    crashes:
      (limits.crash === 0 && `set ${budget.crashes === 0 ? "faults.crashes" : "f or faults.crashes"} to at least 1`) ||
      (budget.candidates?.length === 0 && "name a process in faults.candidates"),
    partitions:
      peer ||
      (model.timing === "synchronous" && "choose a model that is not synchronous") ||
      (limits.partition === 0 && "set faults.partitions to at least 1"),
    loss: peer || (dials.loss === 0 && dials.duplication === 0 && "set dials.loss above 0"),
  };
};

/** A test whose faults never occur would award its points for nothing. */
const checkFaults = (prepared: Prepared, kinds: ExerciseTest["faults"] = []): void => {
  const remedies = remediesOf(prepared);
  const absent = kinds.find((kind) => remedies[kind] !== false);
  if (absent !== undefined)
    throw new UsageError(`the setup allows no ${absent}; ${remedies[absent]}, or leave "${absent}" out of the test`);
};

/** A hand-in has only the requests of its starting file, so any other request would fail every student. */
const checkRequests = (scripts: readonly Script[], isHandIn: (node: number) => boolean, starter: string): void => {
  const words = new Set(starter.split(/[^\w$]+/));
  const requests = scripts.flatMap(({ node, calls }) => (isHandIn(node) ? calls.map(({ request }) => request) : []));
  const unknown = requests.find((request) => /^[\w$]+$/.test(request) && !words.has(request));
  if (unknown !== undefined)
    throw new UsageError(`the workload makes the request "${unknown}", which the starting file does not declare`);
};

/** Elsewhere a custom function only gets a warning. Here a misspelt check would pass wrong hand-ins. */
const checkFields = (property: AnyProperty): void => {
  const isUncalled = ([name, value]: [string, unknown]) =>
    typeof value === "function" && !Object.hasOwn(propertyFields, name);
  const [unknown] = Object.entries(property).find(isUncalled) ?? [];
  if (unknown !== undefined)
    throw new UsageError(`property ${property.id} has no field "${unknown}"; name it on, inspect, pending or end`);
};

const checkSetup = (exercise: Exercise, { name, processes, faults }: ExerciseTest): void => {
  const stacks = idleHandIn(exercise);
  const prepared = prepare(handInScenario(exercise, stacks), { test: name });
  const { length } = prepared.setup.processes;
  if (length !== processes)
    throw new UsageError(`it has ${processes} processes, but the setup creates ${length}; use test.processes there`);
  if (prepared.setup.properties.length === 0) throw new UsageError("the setup has no properties");
  prepared.setup.properties.forEach(checkFields);
  checkFaults(prepared, faults);
  const { setup } = prepared;
  const workload: Setup["workload"] = (draw) => {
    const scripts = setup.workload(draw);
    checkRequests(scripts, (node) => Object.values(stacks).includes(setup.processes[node]?.stack), exercise.starter);
    return scripts;
  };
  // This draws a workload and a variant.
  runOnce({ ...prepared, setup: { ...setup, workload } }, { kind: "seed", seed: 1, edits: [] }, { eventsMax: 0 });
};

/**
 * Throws UsageError if the setup of a test is not valid. Such a mistake would otherwise fail every hand-in. `bounded` runs
 * the check of one test, and may end it with an error.
 */
export const checkSetups = (exercise: Exercise, bounded = (check: () => void): void => check()): Exercise => {
  for (const test of exercise.tests)
    try {
      bounded(() => checkSetup(exercise, test));
    } catch (thrown) {
      throw new UsageError(`test "${test.name}": ${messageWithLine(thrown)}`);
    }
  return exercise;
};
