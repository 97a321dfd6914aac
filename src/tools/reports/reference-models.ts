import { nearest, quoteBack } from "../../model/text/nearest.ts";
import { abdReference, paxosReference, singleCopyReference } from "../explorer/index.ts";
import { type Scenario, UsageError } from "../simulator/index.ts";

/** The models whose numbers of states are published. */
const models = [abdReference, paxosReference, singleCopyReference] as unknown as readonly Scenario[];

/** The ids of the published models. */
export const referenceIds: readonly string[] = models.map(({ id }) => id);

/** Whether an id looks like that of a published model. */
export const isReferenceId = (id: string): boolean => id === "reference" || id.startsWith("reference/");

/** The published model of an id. Throws a usage error that names the nearest one. */
export const referenceOf = (id: string): Scenario => {
  const model = models.find((each) => each.id === id);
  if (model !== undefined) return model;
  const near = nearest(id, referenceIds);
  const hint = near === undefined ? "" : ` Did you mean "${near}"?`;
  throw new UsageError(`there is no reference model ${quoteBack(id)}.${hint} There are ${referenceIds.join(", ")}.`);
};

/** Settings by name. */
export interface Settings {
  readonly [name: string]: string;
}
