import { type ErasedModule, encode, modulesOf } from "../../../model/index.ts";
import { thrownBy } from "../../../model/runtime/thrower.ts";
import type { VolatileImage } from "../../../model/runtime/volatile-image.ts";
import { modulePathOf } from "../../simulator/scenario/graders-modules.ts";
import type { Exploration } from "../exploration.ts";
import type { Effect, NodeImage } from "../states/node-image.ts";

/** Throws for the first module whose state is not plain data. */
const checkStates = ({ prepared }: Exploration, { node, volatile }: NodeImage): void => {
  const modules = modulesOf(prepared.setup.processes[node]!.stack);
  for (const [path, state] of (volatile as VolatileImage).states)
    try {
      encode(state, "s");
    } catch (thrown) {
      const owner = modules.find((one) => one.path === modulePathOf(path));
      throw owner === undefined ? thrown : thrownBy(owner.module as ErasedModule, thrown);
    }
};

/**
 * Throws what the search has thrown when it stored the outcome of a step: for a value that is not plain data, or a
 * message to a process that doesn't exist.
 */
export const checkStep = (exploration: Exploration, after: NodeImage, effects: readonly Effect[]): void => {
  const { local, atoms, monitor } = exploration;
  try {
    local.stateOf(after);
  } catch (thrown) {
    checkStates(exploration, after);
    throw thrown;
  }
  for (const effect of effects) {
    if (effect.kind === "send") local.messageOf(effect.message);
    if (effect.kind === "answer" && monitor.observes("")) atoms.idOf("observed", effect.args);
  }
};
