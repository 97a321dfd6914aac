import { faultsOfSetup } from "../scenario/check-setup.ts";
import { type Prepared, UsageError } from "../scenario/prepare.ts";
import type { Fault } from "./fault.ts";

/** Adds faults at fixed times to a scenario. Throws UsageError if one of them is invalid. */
export const withFaults = (prepared: Prepared, faults: readonly Fault[]): Prepared => {
  if (faults.length === 0) return prepared;
  const setup = { ...prepared.setup, plan: [...(prepared.setup.plan ?? []), ...faults] };
  const [wrong] = faultsOfSetup(setup);
  if (wrong !== undefined) throw new UsageError(wrong);
  return { ...prepared, setup };
};
