import type { NodeId } from "../../../model/index.ts";
import { plainBytes } from "../plain-bytes.ts";
import type { Client, Settings } from "./client-options.ts";
import { type Command, runBytesMax } from "./client-state.ts";

/*
 * A leader appends every copy of a command to its log. If clients resent their commands whenever it was slow, it would
 * become slower still. So the client tracks which servers have a copy. An open connection loses
 * nothing, and a server that drops a command sends a rejection or a redirect.
 */

const copiesElsewhere = ({ copies }: Command<unknown>, other: NodeId): Command<unknown>["copies"] =>
  copies.filter(({ server }) => server !== other);

/** Records that commands were sent to the target. */
export const recordCopies = (s: Client, commands: readonly Command<unknown>[]): void => {
  const server = s.target!;
  const sent = [{ server, tick: s.ticks }];
  for (const command of commands) {
    // Most commands are sent only once, and then share one list.
    command.copies = command.copies.length === 0 ? sent : [...copiesElsewhere(command, server), ...sent];
  }
};

export const forgetCopy = (command: Command<unknown>, from: NodeId): void => {
  command.copies = copiesElsewhere(command, from);
};

/** Forgets all copies that were sent to a server, because it may have dropped them. */
export const forgetCopies = (s: Client, server: NodeId): void => {
  for (const command of s.commands.values()) forgetCopy(command, server);
};

/** The ticks since the target got its copy of a command. Infinite if it has none. */
const ageOfCopy = (s: Client, { copies }: Command<unknown>): number =>
  s.ticks - (copies.find(({ server }) => server === s.target)?.tick ?? -Infinity);

/** The first commands, until they have `runBytesMax` bytes. */
const firstRun = (commands: readonly Command<unknown>[]): readonly Command<unknown>[] => {
  let count = 0;
  for (let bytes = 0; count < commands.length && bytes < runBytesMax; count++)
    bytes += plainBytes(commands[count]!.command);
  return commands.slice(0, count);
};

/**
 * Selects the commands to resend to the target: those that it does not have. A probe is a resend that only looks for
 * the leader, so it stops at `runBytesMax` bytes. Sets `isProbing` if that leaves commands out.
 */
export const selectRetries = (
  s: Client,
  { resendTicks }: Settings,
  commands: readonly Command<unknown>[],
  isProbe: boolean,
): readonly Command<unknown>[] => {
  const missing = commands.filter((command) => ageOfCopy(s, command) >= resendTicks);
  const selected = isProbe ? firstRun(missing) : missing;
  s.isProbing = selected.length < missing.length;
  return selected;
};

/**
 * Selects the commands to resend to the target replica, once that replica has replied, and clears `isProbing`. They are:
 * - all commands that the target has rejected or never received, even if they were also sent to a former leader;
 * - a few of the commands whose answer is overdue. Not all, since the target may just be slow.
 */
export const selectMissing = (
  s: Client,
  { resendTicks }: Settings,
  commands: readonly Command<unknown>[],
): readonly Command<unknown>[] => {
  s.isProbing = false;
  const isMissing = (command: Command<unknown>): boolean => ageOfCopy(s, command) === Infinity;
  const overdue = new Set(
    firstRun(commands.filter((command) => !isMissing(command) && ageOfCopy(s, command) >= resendTicks)),
  );
  return commands.filter((command) => isMissing(command) || overdue.has(command));
};
