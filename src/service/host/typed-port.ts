import type { AnyBound, Port } from "../../model/index.ts";

/** The port that a stack provides. */
export type PortOf<Stack extends AnyBound> = NonNullable<Stack["provides"]>;

/** Takes any indication, by name. */
type Listener = (name: string, args: readonly unknown[]) => void;

/** The requests of a port as methods, so that they are type-checked and an editor can find their handlers. */
export const requestsOf = <P extends Port>(names: readonly string[], request: Listener): P["requests"] =>
  Object.fromEntries(names.map((name) => [name, (...args: readonly unknown[]) => request(name, args)]));

/** Calls the handler of each indication, and then the listener for all of them. */
export const listenerOf = (handlers: object, all?: Listener): Listener => {
  const byName = handlers as { readonly [name: string]: ((...args: readonly unknown[]) => void) | undefined };
  return (name, args) => {
    byName[name]?.(...args);
    all?.(name, args);
  };
};
