// Which modules an exception came from. A stack trace can't tell: it differs between engines, and a thrown string has none.
import type { ErasedModule } from "../contract/stack.ts";

let latest: { readonly thrown: unknown; readonly modules: readonly ErasedModule[] } | undefined;

/**
 * Returns `thrown`. It has two causes if two modules don't fit together. Modules are built inside each other, and inside
 * handlers, so the first note counts.
 */
export const thrownBy = (thrown: unknown, ...modules: readonly (ErasedModule | undefined)[]): unknown => {
  if (causesOf(thrown).length === 0) latest = { thrown, modules: modules.filter((module) => module !== undefined) };
  return thrown;
};

/** The modules whose code or values have caused the latest exception. Empty if it arose outside of modules. */
export const causesOf = (thrown: unknown): readonly ErasedModule[] =>
  latest !== undefined && Object.is(latest.thrown, thrown) ? latest.modules : [];
