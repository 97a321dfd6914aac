// Which shapes of run there are, which of them a scenario allows, and how a run selects one.
import type { Edit } from "../../../../model/index.ts";
import type { RunInput } from "../../engine/run-input.ts";
import type { PartitionForm } from "../../faults/fault.ts";
import { allPartitionForms, faultLimits } from "../../faults/fault-plan.ts";

/**
 * A shaped run is a harsh run with a quiet network and one pattern of faults. Replay strings contain a shape's position,
 * so add new ones at the end.
 */
export const allShapes = ["flips", "reigns", "lanes"] as const;
export type Shape = (typeof allShapes)[number];

/** The name of the decision that selects a shape. Replay strings contain it, so it must not change. */
export const shapeDecision = "shape";

export const shapeEdit = (shape: Shape): Edit => ({
  name: shapeDecision,
  which: 0,
  count: 0,
  value: allShapes.indexOf(shape) + 1,
});

export const isShapeEdit = ({ name }: Edit): boolean => name === shapeDecision;

/** As in other harsh runs, withholding one kind of message counts as a one-way partition. */
const neededForm: { readonly [Name in Shape]: PartitionForm } = { flips: "full", reigns: "full", lanes: "one-way" };

type Site = Pick<RunInput, "setup" | "model" | "dials">;

/** Whether the model and the fault budget allow a shape. */
const allows = ({ setup, model, dials }: Site, shape: Shape): boolean => {
  const { f, faults: budget = {}, processes } = setup;
  if (dials.knobs !== "harsh" || processes.length < 2) return false;
  const { partition } = faultLimits({ nodes: processes.map((_, id) => id), model, f, budget, windowMs: 0 });
  return partition > 0 && (budget.forms ?? allPartitionForms).includes(neededForm[shape]);
};

/** The shapes that a search of this scenario can use. */
export const shapesOf = (site: Site): readonly Shape[] => allShapes.filter((shape) => allows(site, shape));

/** The shape that the setup or a run's edits ask for. The budget that `swarm` has drawn for this run may rule it out. */
export const shapeOfRun = (input: RunInput): Shape | undefined => {
  const searched = allShapes[input.choices.forced(shapeDecision, 0, 0) - 1];
  const shape = input.setup.shape ?? searched;
  return shape !== undefined && allows(input, shape) ? shape : undefined;
};
