import { type AnyBound, type Blueprint, blueprintOf, type ErasedModule } from "../../../model/index.ts";
import { checkPlainData } from "./check-plain-data.ts";
import { printTo } from "./printing.ts";
import { suppliedStackOf } from "./toolkit.ts";

type Table = { readonly [name: string]: unknown };

interface Hooks {
  /** May replace a handler's error with a clearer one. */
  readonly rethrown: (thrown: unknown) => unknown;
  /** Is called before each handler. */
  readonly onCall: (name: string, handler: unknown) => void;
}

/** A copy of an object whose functions are looked up anew for each call. */
const forwarding = <T extends object>(
  first: T,
  again: () => T,
  module: ErasedModule,
  { rethrown, onCall }: Hooks,
): T => {
  const forward =
    (name: string) =>
    (...args: readonly unknown[]): unknown => {
      try {
        const table = again() as Table;
        onCall(name, table[name]);
        printTo(args[1]);
        const result = Reflect.apply(table[name] as () => unknown, table, args);
        checkPlainData(module, args);
        return result;
      } catch (thrown) {
        throw rethrown(thrown);
      } finally {
        printTo(undefined);
      }
    };
  return Object.fromEntries(
    Object.entries(first).map(([name, value]) => [name, typeof value === "function" ? forward(name) : value]),
  ) as T;
};

const forwardingModule = (first: ErasedModule, again: () => ErasedModule, hooks: Hooks): ErasedModule => ({
  ...forwarding(first, again, first, hooks),
  upon: Object.fromEntries(
    Object.entries(first.upon).map(([port, table]) => [
      port,
      forwarding(table, () => again().upon[port]!, first, hooks),
    ]),
  ),
});

/**
 * Returns a stack like the one from `create`, except that every call of a handler goes to a newly created stack. So a
 * variable outside the module's state never keeps a value. In a simulation, such a variable would otherwise be shared
 * by all processes and survive their crashes.
 */
export const withoutVariables = (
  create: () => AnyBound,
  { rethrown = (thrown) => thrown, onCall = () => {} }: Partial<Hooks> = {},
): AnyBound => {
  // A stack that is used twice gets only one copy, because `shared` recognizes a stack by its identity.
  const copies = new Map<Blueprint, Blueprint>();
  const copyOf = (first: Blueprint, again: () => Blueprint): Blueprint =>
    copies.getOrInsertComputed(first, () => newCopy(first, again));
  const newCopy = (first: Blueprint, again: () => Blueprint): Blueprint => {
    // The exercise's own stacks are trusted, and forwarding would slow them down several times.
    const supplied = suppliedStackOf(first);
    if (supplied !== undefined) return blueprintOf(supplied);
    const inner = <B extends Blueprint>(whole: B, part: (whole: B) => Blueprint): Blueprint =>
      copyOf(part(whole), () => part(again() as B));
    if (first.kind === "network") return first;
    if (first.kind === "many") return { ...first, template: inner(first, ({ template }) => template) };
    if (first.kind !== "module") return { ...first, one: inner(first, ({ one }) => one) };
    const ports = Object.keys(first.below).map((port) => [port, inner(first, ({ below }) => below[port]!)] as const);
    const module = forwardingModule(first.module, () => (again() as typeof first).module, { rethrown, onCall });
    return { kind: "module", module, below: Object.fromEntries(ports) };
  };
  return copyOf(blueprintOf(create()), () => blueprintOf(create())) as AnyBound;
};
