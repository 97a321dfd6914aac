import { Option } from "commander";
import type { Restore } from "../../service/replication/index.ts";
import { floorMax } from "../../service/wire/client-protocol.ts";
import { usage } from "../../tools/errors/cli-error.ts";
import { complain } from "../terminal/terminal.ts";
import { positiveOption } from "./cluster-options.ts";

/** The option of every command that restores. */
export interface FloorFlags {
  readonly revision?: number;
}

/**
 * The lowest revision floor that may be taken from the clock, in microseconds. A clock that shows an earlier time was
 * never set.
 */
const clockFloorMin = 1_000_000_000_000_000;

/**
 * Chooses the floor of a restore: the revision at which the store continues, which must be above `after`. The revisions
 * issued since the backup are unknown, and a fixed jump would repeat revisions if one backup is restored twice. So the
 * default floor is the time in microseconds: no cluster makes a million revisions a second.
 *
 * @throws CliError if the clock or the option is not above `after`.
 */
export const restoreAfter = (after: number, { revision }: FloorFlags, nowMs: number = Date.now()): Restore => {
  const floor = revision ?? nowMs * 1_000;
  const least = after + 1;
  const isKnown = revision !== undefined || floor >= clockFloorMin;
  if (isKnown && floor >= least && floor <= floorMax) return { after, floor };
  if (revision !== undefined) throw usage(`--revision must be above that of the data: from ${least} to ${floorMax}`);
  throw usage(
    `new revisions are taken from the clock, which shows ${new Date(nowMs).toISOString()}. That is wrong, or earlier than ` +
      `the last restore. Correct the clock, or give a --revision of at least ${least}, above all that clients have seen`,
  );
};

/** Lua's cjson rounds revisions from this value on, since it writes numbers with 14 significant digits. */
const roundedMin = 100_000_000_000_000;

/** What the operator must know about the revision at which a restore continues. */
export const floorWarnings = (floor: number, { revision }: FloorFlags, servesEtcd: boolean): readonly string[] => [
  ...(revision === undefined
    ? []
    : [
        `if clients have seen revision ${floor} or a later one, revisions and fencing tokens repeat: an old holder of a lock can overwrite the new one, and watches can miss changes`,
      ]),
  ...(servesEtcd && floor >= roundedMin
    ? [
        `new revisions have ${`${floor}`.length} digits. Clients of etcd that keep only 14, such as those in Lua (APISIX), then miss events without an error. They need a restore with a shorter --revision, above all that clients have seen`,
      ]
    : []),
];

export const warnOf = (warnings: Iterable<string>): void => {
  for (const warning of new Set(warnings)) complain(`warning: ${warning}`);
};

export const revisionOption = (): Option =>
  new Option(
    "--revision <N>",
    "continue at this revision, not at the time in microseconds; it must exceed all that clients have seen",
  ).argParser(positiveOption);
