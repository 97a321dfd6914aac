import type { NodeId } from "../../model/index.ts";
import { plainBytes } from "../plain-bytes.ts";
import type { Client, Settings } from "./client-options.ts";
import { type Command, runBytesMax } from "./client-state.ts";

/*
 * A leader appends every copy of a command to its log. If clients resent their commands whenever it was slow, it would
 * become slower still. So with `resendMs`, the client tracks which servers have a copy. An open connection loses
 * nothing, and a server that drops a command sends a rejection or a redirect.
 */

/** Records that commands were sent to the target. */
export const recordCopies = (s: Client, commands: readonly Command<unknown>[]): void => {
  if (s.isProbing === undefined) return;
  const server = s.target!;
  const sent = [{ server, tick: s.ticks }];
  for (const command of commands) {
    forgetCopy(command, server);
    command.copies = command.copies === undefined ? sent : [...command.copies, ...sent];
  }
};

export const forgetCopy = (command: Command<unknown>, from: NodeId): void => {
  if (command.copies !== undefined) command.copies = command.copies.filter(({ server }) => server !== from);
};

/** The server may have dropped all of this client's commands. */
export const forgetCopies = (s: Client, server: NodeId): void => {
  for (const command of s.commands.values()) forgetCopy(command, server);
};

/**
 * The commands to resend to the target: those that it does not have. A probe, which only looks for the leader, ends once
 * it has `runBytesMax` bytes. Sets `isProbing` if that leaves commands out.
 */
export const selectRetries = (
  s: Client,
  { resendTicks }: Settings,
  commands: readonly Command<unknown>[],
  isProbe: boolean,
): readonly Command<unknown>[] => {
  if (resendTicks === null) return commands;
  const missing = commands.filter(
    ({ copies = [] }) => !copies.some(({ server, tick }) => server === s.target && s.ticks - tick < resendTicks),
  );
  let count = isProbe ? 0 : missing.length;
  for (let bytes = 0; count < missing.length && bytes < runBytesMax; count++)
    bytes += plainBytes(missing[count]!.command);
  s.isProbing = count < missing.length;
  return missing.slice(0, count);
};
