// The sandbox has a teacher's code and the simulator in one script, so a stack trace can't tell which of them threw.
import { type AnyBound, type Blueprint, blueprintOf, type ErasedModule } from "../../../model/index.ts";
import type { Setup } from "../../../tools/simulator/index.ts";
import { isHandedIn } from "../../../tools/simulator/scenario/graders-modules.ts";

const mapValues = <Value>(
  table: { readonly [name: string]: Value },
  change: (value: Value) => Value,
): { [name: string]: Value } => Object.fromEntries(Object.entries(table).map(([name, value]) => [name, change(value)]));

/** A copy of an object whose functions call `onThrow` before their exceptions leave. */
const watchedFunctions = <Table extends object>(table: Table, onThrow: () => void): Table =>
  mapValues(table as { readonly [name: string]: unknown }, (value) => {
    if (typeof value !== "function") return value;
    return (...args: readonly unknown[]): unknown => {
      try {
        return Reflect.apply(value, table, args);
      } catch (thrown) {
        onThrow();
        throw thrown;
      }
    };
  }) as Table;

const watchedModule = (module: ErasedModule, onThrow: () => void): ErasedModule => ({
  ...watchedFunctions(module, onThrow),
  upon: mapValues(module.upon, (table) => table && watchedFunctions(table, onThrow)),
});

/** Returns a setup with the same runs. It calls `onThrow` whenever a module throws that is not the student's. */
export const watchExercise = (setup: Setup, onThrow: () => void): Setup => {
  // A stack that is used twice gets only one copy, because `shared` recognizes a stack by its identity.
  const copies = new Map<Blueprint, Blueprint>();
  const copyOf = (first: Blueprint): Blueprint => {
    if (!copies.has(first)) copies.set(first, newCopy(first));
    return copies.get(first)!;
  };
  const newCopy = (first: Blueprint): Blueprint => {
    if (first.kind === "network") return first;
    if (first.kind === "many") return { ...first, template: copyOf(first.template) };
    if (first.kind !== "module") return { ...first, one: copyOf(first.one) };
    const module = isHandedIn(first.module) ? first.module : watchedModule(first.module, onThrow);
    return { kind: "module", module, below: mapValues(first.below, copyOf) };
  };
  const watched = <Part extends Partial<Setup>>(part: Part): Part => {
    const processes = part.processes?.map((one) => ({ ...one, stack: copyOf(blueprintOf(one.stack)) as AnyBound }));
    return { ...part, ...(processes && { processes }) };
  };
  const { swarm } = setup;
  return { ...watched(setup), ...(swarm && { swarm: (draw) => watched(swarm(draw)) }) };
};
