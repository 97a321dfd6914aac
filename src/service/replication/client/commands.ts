import type { CommandFailure, CommandOutcome, Happened } from "../outcome.ts";
import { plainBytes } from "../plain-bytes.ts";
import type { Client, ClientIO, Settings } from "./client-options.ts";
import {
  type Command,
  commandBytesMax,
  doneBelow,
  encodingOf,
  neverTick,
  runBytesMax,
  runsOf,
} from "./client-state.ts";
import { recordCopies, selectMissing, selectRetries } from "./copies.ts";
import { openSession, send } from "./session.ts";

/** Removes a pending command and reports its outcome. */
export const endCommand = (s: Client, io: ClientIO, call: number, outcome: CommandOutcome<unknown>): void => {
  const command = s.commands.get(call)!;
  s.commands.delete(call);
  if (command.session === s.session?.id) s.calls.delete(command.sequence);
  command.command = null;
  io.up.outcome(call, outcome);
};

export const failCommand = (s: Client, io: ClientIO, call: number, why: CommandFailure, happened: Happened): void =>
  endCommand(s, io, call, { kind: "failed", why, happened });

const sendHalves = (s: Client, io: ClientIO, run: readonly Command<unknown>[]): void => {
  const middle = run.length >>> 1;
  sendRun(s, io, run.slice(0, middle));
  sendRun(s, io, run.slice(middle));
};

const sendRun = (s: Client, io: ClientIO, run: readonly Command<unknown>[]): void => {
  // Without this estimate, large commands would be encoded once for each halving.
  if (run.length > 1 && plainBytes(run[0]!.command) > runBytesMax) return sendHalves(s, io, run);
  const commands = encodingOf(
    run.map(({ command }) => command),
    "commands",
  );
  if ((commands === null || commands.length > runBytesMax) && run.length > 1) return sendHalves(s, io, run);
  // Fail an oversized command here. Every replica would close the connection on receiving it, which would look like an
  // outage.
  if (commands === null || commands.length > commandBytesMax)
    return failCommand(s, io, run[0]!.call, "too large", "no");
  for (const command of run) command.copiesAtLarge++;
  recordCopies(s, run);
  const [{ session: inSession, sequence: first }] = run as [Command<unknown>];
  const session = inSession!;
  send(s, io, {
    kind: "execute",
    run: { session, doneBelow: doneBelow(s, session), first, count: run.length, commands },
  });
};

const sendCommands = (s: Client, io: ClientIO, commands: readonly Command<unknown>[]): void => {
  // Without a target nothing is sent, so no copy is counted.
  if (s.target === null) return;
  for (const run of runsOf(commands)) sendRun(s, io, run);
};

/** Numbers and sends as many new commands as the session's window allows. */
export const sendNew = (s: Client, io: ClientIO): void => {
  const { session, unsent } = s;
  if (session === null) {
    if (s.opening === 0 && unsent.length > 0) openSession(s, io);
    return;
  }
  if (s.isProbing) {
    if (s.calls.size > 0) return;
    s.isProbing = false;
  }
  const fresh: Command<unknown>[] = [];
  let taken = 0;
  const end = doneBelow(s, session.id) + session.commandsMax;
  for (; taken < unsent.length && session.next < end; taken++) {
    const call = unsent[taken]!;
    const command = s.commands.get(call);
    if (command === undefined) continue;
    command.session = session.id;
    command.sequence = session.next++;
    s.calls.set(command.sequence, call);
    fresh.push(command);
  }
  if (taken > 0) unsent.splice(0, taken);
  sendCommands(s, io, fresh);
};

/** Queues a command for the next batch. */
export const execute = (
  s: Client,
  io: ClientIO,
  settings: Settings,
  call: number,
  command: unknown,
  waits: boolean,
): void => {
  const dueTick = waits ? neverTick : s.ticks + settings.timeoutTicks;
  s.commands.set(call, {
    call,
    command,
    dueTick,
    session: null,
    sequence: 0,
    copiesAtLarge: 0,
    copies: [],
    why: "timeout",
  });
  s.unsent.push(call);
  if (s.unsent.length >= settings.togetherMax && s.session !== null) sendNew(s, io);
};

/**
 * Resends the commands that have a sequence number. That includes commands of an earlier session, because only the
 * replicas know whether that session has expired.
 */
export const retryCommands = (s: Client, io: ClientIO, settings: Settings, isProbe = false): void => {
  const { rules } = settings;
  const { session } = s;
  const again: Command<unknown>[] = [];
  for (const [call, command] of s.commands) {
    if (command.session === null) continue;
    const { sequence } = command;
    const number = command.session === session?.id ? rules.sequenceAgain(sequence, () => session.next++) : sequence;
    if (number !== sequence) {
      s.calls.delete(sequence);
      command.sequence = number;
      s.calls.set(number, call);
    }
    again.push(command);
  }
  sendCommands(s, io, selectRetries(s, settings, again, isProbe));
};

/** Retries the commands that a responsive target lacks. */
export const retryMissingCommands = (s: Client, io: ClientIO, settings: Settings): void => {
  const numbered = [...s.commands.values()].filter(({ session }) => session !== null);
  sendCommands(s, io, selectMissing(s, settings, numbered));
};

/** Fails the commands that have timed out. Deadlines ascend, so the scan stops at the first one in the future. */
export const timeOutCommands = (s: Client, io: ClientIO, { rules }: Settings): void => {
  for (const [call, { dueTick, copiesAtLarge, why }] of s.commands) {
    if (dueTick === neverTick) continue;
    if (dueTick > s.ticks) break;
    failCommand(s, io, call, why, rules.isCertain(copiesAtLarge) ? "no" : "maybe");
  }
};
