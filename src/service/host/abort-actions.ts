/** The actions of each signal. They share one listener, since Node warns of a leak from the eleventh listener on. */
const actionsOf = new WeakMap<AbortSignal, Set<() => void>>();

const listen = (signal: AbortSignal): Set<() => void> => {
  const actions = new Set<() => void>();
  actionsOf.set(signal, actions);
  const run = (): void => {
    actionsOf.delete(signal);
    for (const action of actions) action();
  };
  signal.addEventListener("abort", run, { once: true });
  return actions;
};

/**
 * Runs an action when a signal is aborted, immediately if it already is. Any number of actions can share a signal.
 * Returns a function that removes the action.
 */
export const onAbort = (signal: AbortSignal, action: () => void): (() => void) => {
  if (signal.aborted) {
    action();
    return () => undefined;
  }
  const actions = actionsOf.get(signal) ?? listen(signal);
  actions.add(action);
  return () => void actions.delete(action);
};
