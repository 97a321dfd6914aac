import { isObject } from "../../../model/arguments/check-argument.ts";
import type { AnyBound } from "../../../model/index.ts";
import type { Parameters } from "../../../tools/checkers/index.ts";
import { type AnyScenario, choice, type Setup, scenario, UsageError } from "../../../tools/simulator/index.ts";
import { noteHandIn } from "../../../tools/simulator/scenario/graders-modules.ts";
import {
  type Exercise,
  type ExerciseTest,
  noRandomFaults,
  stages,
  untimedStage,
} from "../../textbook/exercise.setup.ts";
import { untimed } from "../../textbook/exercise-timing.setup.ts";

/** What a hand-in exports. */
export interface HandInExports {
  readonly [name: string]: unknown;
}

/** The stack that a hand-in exports for a role. Throws UsageError if there is none. */
export const stackOf = (exports: HandInExports, role: string): AnyBound => {
  const exported = exports[role];
  if (isObject(exported) && typeof exported["kind"] === "string") return exported as AnyBound;
  throw new UsageError(`it must export a stack as "${role}": write \`export const ${role} = stack(module, { … })\`.`);
};

const partitionsDefault = 3;

/** Leaves only some kinds of fault, in plain runs. */
const withOnly = ({ swarm: _, ...setup }: Setup, kinds: NonNullable<ExerciseTest["faults"]>): Setup => {
  const { crashes: _none, ...calm } = noRandomFaults;
  const { crashes, downMsMax, restarts, candidates, forms, partitions = partitionsDefault } = setup.faults ?? {};
  const wanted = {
    candidates,
    ...(kinds.includes("crashes") ? { crashes, downMsMax, restarts } : { crashes: 0 }),
    ...(kinds.includes("partitions") && { partitions, forms }),
  };
  return {
    ...setup,
    plan: [],
    faults: { ...calm, ...Object.fromEntries(Object.entries(wanted).filter(([, value]) => value !== undefined)) },
    dials: { ...setup.dials, ...(!kinds.includes("loss") && { loss: 0, duplication: 0 }), knobs: "as set" },
  };
};

/**
 * Keeps delays short and bounded, so that a solution with a sensible timeout never retransmits. The run ends once the
 * work is done, so that a periodic message costs little.
 */
const forBudget = (setup: Setup): Setup => ({
  ...setup,
  windowMs: 1,
  dials: { ...setup.dials, delays: "uniform", delayMsMin: 1, delayMsMax: 10 },
});

const withSkewedClocks = (setup: Setup): Setup => ({
  ...setup,
  faults: { clockSteps: 1, ...setup.faults },
  dials: { clockOffsetMsMax: 200, ...setup.dials },
});

const setupOf = (exercise: Exercise, stacks: { readonly [role: string]: AnyBound }, test: ExerciseTest): Setup => {
  const usual = exercise.setup(stacks, test);
  const setup = test.setup?.(usual, stacks) ?? usual;
  if (test.stage === "no-faults") return withOnly(setup, []);
  // A batch that may wait forever collects ever more duplicates, and would use up the search.
  if (test.stage === "exhaustive") return { ...setup, bounds: { settles: "at once", ...setup.bounds } };
  if (test.stage === "budget") return forBudget(withOnly(setup, []));
  const faulty = test.faults === undefined ? setup : withOnly(setup, test.faults);
  return test.skewsClocks === true ? withSkewedClocks(faulty) : faulty;
};

const byStage = "by stage";

/**
 * The test that the parameters `test` and `stage` select. A stage stands for its first test that has the exercise's own
 * setup and all faults, or else for its last test.
 */
export const selectedTest = ({ name, tests }: Exercise, { test = byStage, stage }: Parameters): ExerciseTest => {
  const wanted = stage === untimedStage ? tests[0]!.stage : stage;
  const chosen = tests.filter((one) => (test === byStage ? one.stage === wanted : one.name === test));
  const found = chosen.find(({ faults, setup }) => faults === undefined && setup === undefined) ?? chosen.at(-1);
  if (found !== undefined) return found;
  const names = tests.map((one) => one.name).join(", ");
  throw new UsageError(`the exercise ${name} has no test of the stage ${stage}: set test to one of ${names}.`);
};

/** The scenario that judges a hand-in. It takes only the stacks from the exports. Throws UsageError if one is missing. */
export const handInScenario = (exercise: Exercise, exports: HandInExports): AnyScenario => {
  const { name, title, model, roles, labels, tests } = exercise;
  const stacks = Object.fromEntries(roles.map((role) => [role, stackOf(exports, role)]));
  const supplied = Object.values(exercise.mayImport ?? {}).flatMap(Object.values<AnyBound>);
  for (const stack of Object.values<AnyBound>(stacks)) noteHandIn(stack, supplied);
  const stage = tests.some((test) => test.stage === "faults") ? "faults" : "no-faults";
  return scenario({
    id: `exercise/${name}`,
    title,
    model,
    ...(labels === undefined ? {} : { labels }),
    parameters: {
      stage: choice(
        "the stage of grading whose processes, workload and faults are used",
        [...stages, untimedStage],
        stage,
      ),
      test: choice("a test to use instead of the stage", [byStage, ...tests.map((test) => test.name)]),
    },
    setup: (parameters) => {
      const test = selectedTest(exercise, parameters);
      // An exercise may remember its measurements by the object of the stacks.
      return parameters.stage === untimedStage
        ? untimed(() => setupOf(exercise, { ...stacks }, test))
        : setupOf(exercise, stacks, test);
    },
  });
};
