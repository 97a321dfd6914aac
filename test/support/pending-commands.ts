import { expect } from "vitest";
import { pendingCommandsMax } from "../../src/course/textbook/consensus/log/command-log.ts";
import type { ManualHost } from "./manual-host.ts";

/**
 * Offers too many commands, each twice, to a replica that can commit none. `pending` reads those that it has kept. No
 * run of a scenario has enough commands to reach the limit.
 */
export const expectBoundedPending = ({ machine }: ManualHost, pending: () => readonly unknown[]): void => {
  const commands = Array.from({ length: pendingCommandsMax + 2 }, (_, at) => at);
  for (const command of commands.flatMap((one) => [one, one])) machine.request("propose", [command]);
  expect(pending()).toEqual(commands.slice(0, pendingCommandsMax));
};
