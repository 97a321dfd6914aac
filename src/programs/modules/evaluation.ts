// Runs linked modules in the order that ECMAScript prescribes, also around a top-level `await`.
import { perProcess } from "../process/simulated-process.ts";

/** A module that awaits, or that waits for such a dependency. */
interface Waiting {
  readonly kind: "waiting";
  /** Modules that become ready together run in this order. */
  readonly order: number;
  readonly importers: Evaluable[];
  readonly listeners: (() => void)[];
  pendingDependencies: number;
}

export interface Evaluable {
  readonly dependencies: readonly Evaluable[];
  readonly awaits: boolean;
  /** Runs the module's own code. Returns a promise if it awaits. */
  run(): unknown;
  state?: { readonly kind: "begun" } | Waiting | { readonly kind: "failed"; readonly error: unknown };
}

const counter = perProcess(() => ({ next: 0 }));

const waitingOf = ({ state }: Evaluable): Waiting | undefined => (state?.kind === "waiting" ? state : undefined);

const settle = (module: Evaluable, state: NonNullable<Evaluable["state"]>): void => {
  const waiting = waitingOf(module);
  if (waiting === undefined) return;
  module.state = state;
  for (const listener of waiting.listeners) listener();
  if (state.kind === "failed") for (const importer of waiting.importers) settle(importer, state);
};

/** The importers that wait for nothing else, and in turn theirs if they don't await. */
const readyAfter = (module: Evaluable): readonly Evaluable[] =>
  (waitingOf(module)?.importers ?? []).flatMap((importer) => {
    const waiting = waitingOf(importer);
    if (waiting === undefined) return [];
    waiting.pendingDependencies--;
    if (waiting.pendingDependencies > 0) return [];
    return importer.awaits ? importer : [importer, ...readyAfter(importer)];
  });

const resume = (module: Evaluable): void => {
  const fail = (error: unknown): void => settle(module, { kind: "failed", error });
  try {
    const result = module.run();
    if (module.awaits) (result as Promise<unknown>).then(() => finish(module), fail);
    else settle(module, { kind: "begun" });
  } catch (error) {
    fail(error);
  }
};

const finish = (module: Evaluable): void => {
  const ready = readyAfter(module).toSorted((one, other) => waitingOf(one)!.order - waitingOf(other)!.order);
  settle(module, { kind: "begun" });
  for (const importer of ready) if (waitingOf(importer) !== undefined) resume(importer);
};

const throwIfFailed = ({ state }: Evaluable): void => {
  if (state?.kind === "failed") throw state.error;
};

const begin = (module: Evaluable): void => {
  if (module.state !== undefined) return throwIfFailed(module);
  module.state = { kind: "begun" };
  try {
    for (const dependency of module.dependencies) begin(dependency);
    const pending = module.dependencies.flatMap((dependency) => waitingOf(dependency) ?? []);
    if (pending.length === 0 && !module.awaits) return void module.run();
    for (const { importers } of pending) importers.push(module);
    const order = counter().next++;
    module.state = { kind: "waiting", order, importers: [], listeners: [], pendingDependencies: pending.length };
    if (pending.length === 0) resume(module);
    throwIfFailed(module);
  } catch (error) {
    module.state = { kind: "failed", error };
    throw error;
  }
};

/** Evaluates a module and its dependencies once. Returns a promise only if one of them awaits. */
export const evaluate = (module: Evaluable): Promise<void> | undefined => {
  begin(module);
  const waiting = waitingOf(module);
  return waiting && new Promise<void>((resolve) => waiting.listeners.push(resolve)).then(() => throwIfFailed(module));
};
