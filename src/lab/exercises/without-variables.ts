import { type AnyBound, type Blueprint, blueprintOf, type ErasedModule } from "../../model/index.ts";

type Table = { readonly [name: string]: unknown };

/** A copy of an object whose functions are looked up anew for each call. */
const forwarding = <T extends object>(first: T, again: () => T): T =>
  Object.fromEntries(
    Object.entries(first).map(([name, value]) => [
      name,
      typeof value !== "function"
        ? value
        : (...args: readonly unknown[]): unknown => {
            const table = again() as Table;
            return Reflect.apply(table[name] as () => unknown, table, args);
          },
    ]),
  ) as T;

const forwardingModule = (first: ErasedModule, again: () => ErasedModule): ErasedModule => ({
  ...forwarding(first, again),
  upon: Object.fromEntries(
    Object.entries(first.upon).map(([port, table]) => [port, forwarding(table, () => again().upon[port]!)]),
  ),
});

/** `copies` keeps the identity of a stack that is used twice, on which `shared` depends. */
const forwardingStack = (first: Blueprint, again: () => Blueprint, copies: Map<Blueprint, Blueprint>): Blueprint => {
  const inner = <B extends Blueprint>(whole: B, part: (whole: B) => Blueprint): Blueprint =>
    forwardingStack(part(whole), () => part(again() as B), copies);
  const copy = (): Blueprint => {
    if (first.kind === "network") return first;
    if (first.kind === "many") return { ...first, template: inner(first, ({ template }) => template) };
    if (first.kind !== "module") return { ...first, one: inner(first, ({ one }) => one) };
    return {
      kind: "module",
      module: forwardingModule(first.module, () => (again() as typeof first).module),
      below: Object.fromEntries(
        Object.keys(first.below).map((port) => [port, inner(first, ({ below }) => below[port]!)]),
      ),
    };
  };
  if (!copies.has(first)) copies.set(first, copy());
  return copies.get(first)!;
};

/**
 * The stack that `create` returns, but each call of a handler goes to a newly created one. In a simulation, a variable
 * outside the state would be shared by all processes and survive their crashes. Here it never keeps a value.
 */
export const withoutVariables = (create: () => AnyBound): AnyBound =>
  forwardingStack(blueprintOf(create()), () => blueprintOf(create()), new Map()) as AnyBound;
