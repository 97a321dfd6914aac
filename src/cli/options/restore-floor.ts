import { Option } from "commander";
import type { Restore } from "../../replication/index.ts";
import { usage } from "../../runners/cli-error.ts";
import { floorMax } from "../../wire/client-protocol.ts";
import { positiveOption } from "./cluster-options.ts";

/** The option of every command that restores. */
export interface FloorFlags {
  readonly revision?: number;
}

/** Above every revision of a store that was never restored. A clock that shows an earlier time was never set. */
export const floorMin = 1_000_000_000_000_000;

/**
 * A restore above a known revision. The lost revisions are unknown, and a fixed jump would repeat them if one backup is
 * restored twice. So the floor is the time in microseconds: no cluster makes a million revisions a second.
 *
 * @throws CliError if the clock or the option is not above that revision.
 */
export const restoreAfter = (after: number, { revision }: FloorFlags, nowMs: number = Date.now()): Restore => {
  const floor = revision ?? nowMs * 1_000;
  const least = Math.max(after + 1, floorMin);
  if (floor >= least && floor <= floorMax) return { after, floor };
  if (revision !== undefined) throw usage(`--revision must be from ${least} to ${floorMax}`);
  throw usage(
    `new revisions are taken from the clock, which shows ${new Date(nowMs).toISOString()}. That is wrong, or earlier than ` +
      `the last restore. Correct the clock, or give a --revision of at least ${least}, above all that clients have seen`,
  );
};

export const revisionOption = (): Option =>
  new Option(
    "--revision <N>",
    "continue at this revision, not at the time in microseconds; it must exceed all that clients have seen",
  ).argParser(positiveOption);
