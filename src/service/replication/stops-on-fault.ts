/** A symbol of the global registry, since a state machine and its host may come from different copies of the package. */
const key = Symbol.for("quorate.stopsOnFault");

/**
 * Spread into a state machine whose faults must stop the replica instead of raising the alarm. The key-value store has
 * it, since no command can repair a fault of ours. So has a state machine in the simulator, where a stop is a violation.
 */
export const stoppingOnFault: object = { [key]: true };

export const stopsOnFault = (machine: object): boolean => key in machine;
