import { copyInitial } from "../../model/plain/copy-initial.ts";
import type { Volume } from "./files/volume.ts";
import { initialStateOf, type StateMachine } from "./state-machine.ts";
import { wrappedMachine, wrappedOnVolume } from "./wrapped-machine.ts";

/**
 * A state machine whose `init` returns copies. Its own may return a constant, but a replica needs an empty state for each
 * snapshot that it restores, and one process may run several replicas.
 */
export const withCopiedInit = <State, Command, Answer, Query, Result>(
  machine: StateMachine<State, Command, Answer, Query, Result>,
): StateMachine<State, Command, Answer, Query, Result> => {
  const copying = wrappedMachine(machine, { init: () => copyInitial(initialStateOf(machine)) });
  if (machine.onVolume === undefined) return copying;
  const onVolume = (volume: Volume) => {
    const own = machine.onVolume!(volume);
    return wrappedOnVolume(own, withCopiedInit(own));
  };
  // Not enumerable, for the same reason as in `withFiles`.
  return Object.defineProperty(copying, "onVolume", { value: onVolume });
};
