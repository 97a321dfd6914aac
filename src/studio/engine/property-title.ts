import type { Verdict } from "../../tools/checkers/index.ts";
import { thrownId } from "../../tools/checkers/properties/thrown-id.ts";
import { propertyTitle } from "../../tools/reports/text/property-title.ts";

/**
 * The title of a property as the command line prints it. The implicit property that no handler throws has a fixed
 * title.
 */
export const titleOf = ({
  property,
  name,
  text = "",
}: Pick<Verdict, "property"> & { readonly name?: string | undefined; readonly text?: string }): string =>
  property === thrownId ? "No exceptions" : propertyTitle({ property, name, text });
