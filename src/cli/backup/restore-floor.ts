import { floorMax } from "../../service/client-protocol.ts";
import type { Restore } from "../../state-machines/index.ts";
import { usage } from "../cli-error.ts";

/** The option of every command that restores. */
export interface FloorFlags {
  readonly revision?: number;
}

/** A clock that shows an earlier time was never set. */
const clockMsMin = Date.UTC(2025, 0);

/**
 * A restore above a known revision. The lost revisions are unknown, and a fixed jump would repeat them if one backup is
 * restored twice. So the floor is the time in microseconds: no cluster makes a million revisions a second.
 *
 * @throws CliError if the clock or the option is not above that revision.
 */
export const restoreAfter = (after: number, { revision }: FloorFlags, nowMs: number = Date.now()): Restore => {
  const floor = revision ?? nowMs * 1_000;
  const isInRange = floor > after && floor <= floorMax;
  if (isInRange && (revision !== undefined || nowMs >= clockMsMin)) return { after, floor };
  if (revision !== undefined) throw usage(`--revision must be from ${after + 1} to ${floorMax}`);
  throw usage(
    `new revisions are taken from the clock, which shows ${new Date(nowMs).toISOString()}. That is wrong, or earlier than ` +
      `the last restore. Correct the clock, or give a --revision above ${after} and above all that clients have seen`,
  );
};
