import { faultsOfSetup } from "../scenario/check-setup.ts";
import { type Prepared, UsageError } from "../scenario/prepare.ts";
import type { Fault } from "./fault.ts";

/** The scenario with more faults at fixed times. Throws UsageError if one is not possible. */
export const withFaults = (prepared: Prepared, faults: readonly Fault[]): Prepared => {
  if (faults.length === 0) return prepared;
  const setup = { ...prepared.setup, plan: [...(prepared.setup.plan ?? []), ...faults] };
  const [wrong] = faultsOfSetup(setup);
  if (wrong !== undefined) throw new UsageError(wrong);
  return { ...prepared, setup };
};
