import type { Fault } from "../faults/fault.ts";
import type { Prepared } from "./prepare.ts";
import { UsageError } from "./usage-error.ts";
import { setupErrors } from "./validate-setup.ts";

/** Adds faults at fixed times to a scenario. Throws UsageError if one of them is invalid. */
export const withFaults = (prepared: Prepared, faults: readonly Fault[]): Prepared => {
  if (faults.length === 0) return prepared;
  const setup = { ...prepared.setup, plan: [...(prepared.setup.plan ?? []), ...faults] };
  const [error] = setupErrors(setup);
  if (error !== undefined) throw new UsageError(error);
  return { ...prepared, setup };
};
