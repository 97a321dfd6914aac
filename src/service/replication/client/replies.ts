import type { NodeId } from "../../../model/index.ts";
import type { CommandEnd } from "../entry.ts";
import type { CommandFailure, QueryFailure } from "../outcome.ts";
import type { LeaderHint, Refused, ServiceMessage, ToClient } from "../service-messages.ts";
import { renewed } from "../sessions/renewed-map.ts";
import type { Client, ClientIO, Settings } from "./client-options.ts";
import { callOf, forgetSession } from "./client-state.ts";
import { endCommand, failCommand } from "./commands.ts";
import { forgetCopies, forgetCopy } from "./copies.ts";
import { onProgress, onPushed, onUnfollowed, preferTarget } from "./feeds.ts";
import { ask, onHeld, onPart, onResult } from "./queries.ts";
import { onOpened } from "./session.ts";
import { followHint, hasJustAskedToForward, recordLeader, retarget } from "./target.ts";

/** The session of a command has expired. The command moves to a new session only if it was certainly not applied. */
const onSessionExpired = (s: Client, io: ClientIO, { rules }: Settings, call: number, why: CommandFailure): void => {
  const command = s.commands.get(call)!;
  forgetSession(s, command.session!);
  if (!rules.mayMove(command.copiesAtLarge)) return failCommand(s, io, call, why, "maybe");
  io.mark("a command moves to a new session");
  command.session = null;
  command.copies = [];
  s.unsent.push(call);
};

/** One copy of a command was refused. Others may still take effect. */
const onCommandRefused = (
  s: Client,
  io: ClientIO,
  settings: Settings,
  from: NodeId,
  call: number,
  why: Refused<CommandFailure>,
  hint: LeaderHint,
): void => {
  const command = s.commands.get(call)!;
  command.copiesAtLarge--;
  // If the client has just resent the command for forwarding, this rejection is for the earlier copy, if there was one.
  // Keep the record of the new copy.
  const isForEarlier = command.copiesAtLarge > 0 && from === s.target && hasJustAskedToForward(s, hint.leader);
  if (!isForEarlier) forgetCopy(command, from);
  if (why === "not leader") return followHint(s, io, settings, from, hint);
  if (why === "overloaded" || why === "too many commands") {
    command.why = why;
    return;
  }
  if (why === "disk full") {
    // The disk may stay full for long, so fail now, unless another copy may still take effect.
    command.why = why;
    if (settings.rules.isCertain(command.copiesAtLarge)) failCommand(s, io, call, why, "no");
    return;
  }
  if (why === "answer forgotten") return failCommand(s, io, call, why, "yes");
  if (why === "malformed") return failCommand(s, io, call, why, command.copiesAtLarge === 0 ? "no" : "maybe");
  onSessionExpired(s, io, settings, call, why);
};

const onCommandEnd = (
  s: Client,
  io: ClientIO,
  settings: Settings,
  from: NodeId,
  call: number | undefined,
  end: CommandEnd<unknown>,
): void => {
  if (call === undefined) return io.note("an answer that nobody waits for");
  if (end.kind === "answer") endCommand(s, io, call, { kind: "answer", answer: end.answer });
  else if (end.kind === "refused") onCommandRefused(s, io, settings, from, call, end.why, { leader: null });
  else if (end.error === undefined) failCommand(s, io, call, "machine failed", "maybe");
  else endCommand(s, io, call, { kind: "failed", why: "machine failed", happened: "no", error: end.error });
};

const onQueryRefused = (
  s: Client,
  io: ClientIO,
  settings: Settings,
  from: NodeId,
  call: number,
  why: Refused<QueryFailure>,
  hint: LeaderHint,
): void => {
  const asked = s.queries.get(call);
  if (asked === undefined) return;
  if (why === "not leader" && from !== s.target) return ask(s, asked, s.target);
  if (why === "not leader") return followHint(s, io, settings, from, hint);
  if (why === "overloaded") asked.why = why;
  else {
    s.queries.delete(call);
    io.up.result(call, { kind: "failed", why });
  }
};

type Reply<Kind> = ToClient<unknown, unknown> & { readonly kind: Kind };

const onOpenRefused = (
  s: Client,
  io: ClientIO,
  settings: Settings,
  from: NodeId,
  message: Reply<"open refused">,
): void => {
  if (message.token !== s.opening) return;
  if (message.why === "not leader") return followHint(s, io, settings, from, message);
  s.heard = false;
  for (const command of s.commands.values()) if (command.session === null) command.why = message.why;
  if (message.why !== "disk full") return;
  // The disk may stay full for long, and these commands were never sent.
  for (const [call, { session }] of s.commands) if (session === null) failCommand(s, io, call, message.why, "no");
};

const onRedirect = (s: Client, io: ClientIO, settings: Settings, from: NodeId, message: Reply<"redirect">): void => {
  forgetCopies(s, from);
  // The target rejected requests while there was no leader, and has now become the leader.
  if (from === message.leader && from === s.target) return retarget(s, io, settings, from);
  if (from === s.target) s.forwarding = null;
  followHint(s, io, settings, from, message);
};

/** Records that a server is alive. */
const recordAlive = (s: Client, io: ClientIO, settings: Settings, from: NodeId): void => {
  s.silentSince.delete(from);
  // The leader is reachable again, so forwarding is no longer needed.
  if (s.forwarding?.leader === from) retarget(s, io, settings, from);
  if (from !== s.target) return;
  s.heard = true;
  s.heardAt = s.ticks;
};

/** Handles a message from a server. */
export const receive = (
  s: Client,
  io: ClientIO,
  settings: Settings,
  from: NodeId,
  message: ServiceMessage<unknown, unknown, unknown>,
): void => {
  // Pushed results and progress reports don't count as replies: a busy feed must not hide that its server leaves
  // requests unanswered.
  if (message.kind === "progress") return onProgress(s, io, from, message);
  if (message.kind === "pushed" && !onPushed(s, io, settings, from, message)) return;
  recordAlive(s, io, settings, from);
  if (message.kind === "executed") {
    if (from === s.target) recordLeader(s, true);
    if (from === s.target && s.feeds !== undefined) preferTarget(s, io);
    const { session, first, ends } = message;
    for (let at = 0; at < ends.length; at++)
      onCommandEnd(s, io, settings, from, callOf(s, session, first + at), ends[at]!);
    s.commands = renewed(s.commands, ends.length);
    s.calls = renewed(s.calls, ends.length);
    // This server gets commands committed, so the search for the leader is over.
    if (s.isProbing) retarget(s, io, settings, from);
  } else if (message.kind === "results") {
    const { index, ids, results } = message;
    for (let at = 0; at < ids.length; at++) onResult(s, io, ids[at]!, results[at], index);
    s.queries = renewed(s.queries, 2 * ids.length);
  } else if (message.kind === "part") onPart(s, io, settings, from, message);
  else if (message.kind === "held") onHeld(s, settings, from, message.ids, message.holdMs);
  else if (message.kind === "commands refused") {
    const { session, first, count, why } = message;
    for (let sequence = first; sequence < first + count; sequence++) {
      const call = callOf(s, session, sequence);
      if (call !== undefined) onCommandRefused(s, io, settings, from, call, why, message);
    }
  } else if (message.kind === "queries refused") {
    const { ids, why } = message;
    for (const id of ids) onQueryRefused(s, io, settings, from, id, why, message);
  } else if (message.kind === "opened") onOpened(s, io, message);
  else if (message.kind === "open refused") onOpenRefused(s, io, settings, from, message);
  else if (message.kind === "redirect") onRedirect(s, io, settings, from, message);
  else if (message.kind === "unfollowed") onUnfollowed(s, io, from, message);
  else if (message.kind !== "pushed") io.note("not for a client");
};
