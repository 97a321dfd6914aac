import type { Snapshot } from "../../tools/simulator/index.ts";

/** How often a request has been made. Without `request`, all requests count. */
export const countCalls = ({ events }: Snapshot, request?: string): number =>
  events.filter(({ kind, name }) => kind === "call" && name === (request ?? name)).length;
