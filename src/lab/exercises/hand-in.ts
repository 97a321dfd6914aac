import { isObject } from "../../model/arguments/check-argument.ts";
import type { AnyBound } from "../../model/index.ts";
import { type AnyScenario, choice, type Setup, scenario, UsageError } from "../../simulate/index.ts";
import { type Exercise, noRandomFaults, type Stage, stages } from "../../textbook/exercise.setup.ts";

/** What a hand-in exports. */
export interface HandInExports {
  readonly [name: string]: unknown;
}

/**
 * The name in `export const exercise = "…"`. It is read from the source text, because a hand-in needs a special loader,
 * and so must be recognized before it is loaded.
 */
export const declaredExercise = (source: string): string | undefined =>
  /^\s*export\s+const\s+exercise\s*(?::[^=\n]+)?=\s*["'`]([^"'`\n]*)["'`]/m.exec(source)?.[1];

/** The stack that a hand-in exports for a role. Throws UsageError if there is none. */
export const stackOf = (exports: HandInExports, role: string): AnyBound => {
  const exported = exports[role];
  if (isObject(exported) && typeof exported["kind"] === "string") return exported as AnyBound;
  throw new UsageError(`it must export a stack as "${role}": write \`export const ${role} = stack(module, { … })\`.`);
};

const withoutFaults = (setup: Setup): Setup => ({
  ...setup,
  faults: noRandomFaults,
  plan: [],
  dials: { ...setup.dials, loss: 0, duplication: 0, knobs: "as set" },
});

/** Keeps delays short and bounded, so that a solution with a sensible timeout never retransmits. */
const withShortDelays = (setup: Setup): Setup => ({
  ...setup,
  dials: { ...setup.dials, delays: "uniform", delayMsMin: 1, delayMsMax: 10 },
});

const forStage = (setup: Setup, stage: Stage): Setup => {
  if (stage === "no-faults") return withoutFaults(setup);
  return stage === "budget" ? withShortDelays(withoutFaults(setup)) : setup;
};

/** The scenario that judges a hand-in. It takes only the stacks from the exports. Throws UsageError if one is missing. */
export const handInScenario = (exercise: Exercise, exports: HandInExports): AnyScenario => {
  const { name, title, model, roles, labels } = exercise;
  const stacks = Object.fromEntries(roles.map((role) => [role, stackOf(exports, role)]));
  return scenario({
    id: `exercise/${name}`,
    title,
    model,
    ...(labels === undefined ? {} : { labels }),
    parameters: {
      stage: choice("the stage of grading whose processes, workload and faults are used", stages, "faults"),
    },
    setup: ({ stage }) => forStage(exercise.setup(stacks, stage as Stage), stage as Stage),
  });
};
