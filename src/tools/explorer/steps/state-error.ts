import { type AnyBound, type ErasedModule, encode, modulesOf, type Program } from "../../../model/index.ts";
import { thrownBy } from "../../../model/runtime/thrower.ts";
import type { VolatileImage } from "../../../model/runtime/volatile-image.ts";
import { modulePathOf } from "../../simulator/scenario/graders-modules.ts";
import type { NodeImage } from "../states/node-image.ts";

/** The error for the first module whose state is not plain data, if there is one. */
export const stateErrorOf = ({ blueprint }: Program, { volatile }: NodeImage): unknown => {
  for (const [path, state] of (volatile as VolatileImage | null)?.states ?? [])
    try {
      encode(state, "s");
    } catch (thrown) {
      const owner = modulesOf(blueprint as AnyBound).find((one) => one.path === modulePathOf(path));
      return thrownBy(thrown, owner?.module as ErasedModule | undefined);
    }
  return undefined;
};
