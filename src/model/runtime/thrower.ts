// Which module an exception came from. A stack trace can't tell: it differs between engines, and a thrown string has none.
import type { ErasedModule } from "../contract/stack.ts";

let latest: { readonly thrown: unknown; readonly module: ErasedModule } | undefined;

/** Returns `thrown`. Modules are built inside each other, and inside handlers, so the first note of an object counts. */
export const thrownBy = (module: ErasedModule, thrown: unknown): unknown => {
  const isNoted = typeof thrown === "object" && latest?.thrown === thrown;
  if (!isNoted) latest = { thrown, module };
  return thrown;
};

/** The module whose code or state has caused the latest exception. Undefined if the exception arose outside of modules. */
export const throwerOf = (thrown: unknown): ErasedModule | undefined =>
  Object.is(latest?.thrown, thrown) ? latest?.module : undefined;
