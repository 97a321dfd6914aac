import type { MachineOnVolume, StateMachine } from "./state-machine.ts";
import { stoppingOnFault, stopsOnFault } from "./stops-on-fault.ts";

/**
 * Returns a state machine with some members replaced. The members are listed one by one, because spreading an object
 * would drop the methods of a class. Add every new member of `StateMachine` here. Only `onVolume` is dropped,
 * since its result would lack the changes.
 */
export const wrappedMachine = <State, Command, Answer, Query, Result>(
  machine: StateMachine<State, Command, Answer, Query, Result>,
  changes: Partial<StateMachine<State, Command, Answer, Query, Result>>,
): StateMachine<State, Command, Answer, Query, Result> => {
  const { name, version, parts, polling, slicing, keepsNoBytes, setting, policy, access, answersArePlain } = machine;
  return {
    name,
    version,
    init: () => machine.init(),
    apply: (state, command, turn) => machine.apply(state, command, turn),
    query: (state, query) => machine.query(state, query),
    ...(parts === undefined ? {} : { parts }),
    ...(polling === undefined ? {} : { polling }),
    ...(slicing === undefined ? {} : { slicing }),
    ...(machine.migrate === undefined ? {} : { migrate: (state, from) => machine.migrate!(state, from) }),
    ...(machine.enable === undefined ? {} : { enable: (state, feature) => machine.enable!(state, feature) }),
    ...(machine.afterRestore === undefined
      ? {}
      : { afterRestore: (state, floor) => machine.afterRestore!(state, floor) }),
    ...(machine.isKeepAlive === undefined ? {} : { isKeepAlive: (command) => machine.isKeepAlive!(command) }),
    ...(machine.usesReserve === undefined ? {} : { usesReserve: (command) => machine.usesReserve!(command) }),
    ...(machine.passTime === undefined ? {} : { passTime: (state, timeMs) => machine.passTime!(state, timeMs) }),
    ...(machine.dueMs === undefined ? {} : { dueMs: (state) => machine.dueMs!(state) }),
    ...(machine.size === undefined ? {} : { size: (state) => machine.size!(state) }),
    ...(machine.hash === undefined ? {} : { hash: (state) => machine.hash!(state) }),
    ...(keepsNoBytes === undefined ? {} : { keepsNoBytes }),
    ...(setting === undefined ? {} : { setting }),
    ...(policy === undefined ? {} : { policy }),
    ...(access === undefined ? {} : { access }),
    ...(answersArePlain === undefined ? {} : { answersArePlain }),
    ...(stopsOnFault(machine) && stoppingOnFault),
    ...changes,
  };
};

/** Gives a wrapper of a state machine on a volume the members that only such a state machine has. */
export const wrappedOnVolume = <State, Command, Answer, Query, Result>(
  own: MachineOnVolume<State, Command, Answer, Query, Result>,
  wrapper: StateMachine<State, Command, Answer, Query, Result>,
): MachineOnVolume<State, Command, Answer, Query, Result> => ({
  ...wrapper,
  hash: own.hash.bind(own),
  slicing: own.slicing,
  checkpointing: own.checkpointing,
  ...(own.maintain && { maintain: own.maintain.bind(own) }),
  ...(own.checkpointBytes && { checkpointBytes: own.checkpointBytes.bind(own) }),
  ...(own.proceed && { proceed: own.proceed.bind(own) }),
});
