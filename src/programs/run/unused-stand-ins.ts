import type { Remark, Remarks } from "../../tools/simulator/campaign/box-summary.ts";
import type { Machine } from "./machine.ts";

const heading = "Stand-ins that are never loaded";

export const isOnStandIn = (remark: Remark): boolean => remark.heading === heading;

/** One of the whole system counts as loaded if any host has loaded it. A run that ends early proves nothing. */
export const remarkOnStandIns = (machines: readonly Machine[], remarks: Remarks, isComplete: boolean): void => {
  for (const { host, usedStandIns } of machines)
    for (const standIn of host.standIns?.bySpecifier.values() ?? [])
      if (usedStandIns.has(standIn)) remarks.refute(heading, standIn.label);
      else if (isComplete) remarks.add(heading, standIn.label);
};
