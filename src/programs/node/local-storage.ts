import { AsyncLocalStorage } from "node:async_hooks";
import { perProcess } from "../process/simulated-process.ts";
import { patch } from "./patch.ts";

/** Before Node 24, a storage that was used once is kept, and copied into every later promise. */
export const releaseStorages = (): void => {
  const used = perProcess((process) => {
    const storages = new Set<AsyncLocalStorage<unknown>>();
    process.onDispose(() => {
      for (const storage of storages) storage.disable();
    });
    return storages;
  });
  for (const name of ["run", "enterWith"]) {
    const real = patch(AsyncLocalStorage.prototype, name, function (...args) {
      used().add(this);
      return real.apply(this, args);
    });
  }
};
