import type { Module } from "../../../model/index.ts";
import {
  type Client,
  type ClientIO,
  type ClientSpec,
  type ServiceClientOptions,
  type Settings,
  settingsOf,
} from "./client-options.ts";
import { newClient } from "./client-state.ts";
import { execute, failCommand, sendNew, timeOutCommands } from "./commands.ts";
import { askProgress, cancelFollowed, timeOutFeeds } from "./feeds.ts";
import { query, sendQueries, timeOutQueries } from "./queries.ts";
import { receive } from "./replies.ts";
import { leave } from "./session.ts";
import { onSession, onSessionEnd, retry, startTicking } from "./target.ts";

const cancel = (s: Client, io: ClientIO, { rules }: Settings, call: number): void => {
  const command = s.commands.get(call);
  if (command !== undefined)
    failCommand(s, io, call, "cancelled", rules.isCertain(command.copiesAtLarge) ? "no" : "maybe");
  else if (s.queries.delete(call)) io.up.result(call, { kind: "failed", why: "cancelled" });
  else cancelFollowed(s, io, call);
};

const onTick = (s: Client, io: ClientIO, settings: Settings): void => {
  s.ticking = false;
  s.ticks++;
  timeOutCommands(s, io, settings);
  timeOutQueries(s, io);
  timeOutFeeds(s, io);
  if (s.commands.size === 0 && s.queries.size === 0 && !s.feeds?.size) return;
  retry(s, io, settings);
  startTicking(s, io, settings);
};

/**
 * The client of a replicated service. It opens a session, finds the leader and retries unanswered requests. A command
 * keeps its sequence number across retries, so the replicas apply it at most once. Every failure states whether the
 * command took effect. If the session expires, commands that were certainly not applied move to a new session. The
 * others fail, because the replicas no longer know whether they applied them.
 *
 * Source: Ongaro 2014, Consensus: Bridging Theory and Practice, section 6.3.
 */
export const serviceClient = <Command, Answer, Query, Result>(
  options: ServiceClientOptions<Result>,
): Module<ClientSpec<Command, Answer, Query, Result>> => {
  const settings = settingsOf(options);
  const client: Module<ClientSpec<unknown, unknown, unknown, unknown>> = {
    name: "client of a service",
    source: "Ongaro 2014, 6.3",
    marks: ["a command moves to a new session", "a follower is asked to forward", "another server is asked"],
    init: newClient,
    /** No more calls are waiting, so the batch is complete. */
    settled(s, io) {
      sendNew(s, io);
      sendQueries(s, io);
    },
    upon: {
      request: {
        execute(s, io, call, command, waits) {
          execute(s, io, settings, call, command, waits === true);
          startTicking(s, io, settings);
        },
        query(s, io, call, content, consistency, streams) {
          if (query(s, io, settings, call, content, consistency, streams === true ? "stream" : "whole"))
            startTicking(s, io, settings);
          // A batch of queries costs the replicas less than one of commands, so it may be smaller.
          if (2 * s.toAsk.length >= settings.togetherMax) sendQueries(s, io);
        },
        follow(s, io, call, content) {
          if (query(s, io, settings, call, content, "linearizable", "follow")) startTicking(s, io, settings);
        },
        askProgress,
        cancel: (s, io, call) => cancel(s, io, settings, call),
        leave,
      },
      servers: {
        opened: (s, io, server) => onSession(s, io, settings, server),
        ended: (s, io, server) => onSessionEnd(s, io, settings, server),
        deliver: (s, io, from, message) => receive(s, io, settings, from, message),
      },
      timer: { tick: (s, io) => onTick(s, io, settings) },
    },
  };
  return client as unknown as Module<ClientSpec<Command, Answer, Query, Result>>;
};
