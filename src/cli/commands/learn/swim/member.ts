import { setTimeout as sleep } from "node:timers/promises";
import {
  type Belief,
  isMember,
  type MemberStatus,
  type SwimMessage,
  swim,
} from "../../../../course/textbook/membership/index.ts";
import { type Links, type Module, type Sessions, stack } from "../../../../model/index.ts";
import { ClientHost, sessionsOfClient } from "../../../../service/client/connection/client-host.ts";
import { CliError } from "../../../../tools/errors/cli-error.ts";
import { exitUnavailable } from "../../../../tools/errors/exit-code.ts";
import { stopSignals } from "../../../process/signals.ts";
import { StopRequest } from "../../../process/stop-request.ts";
import { complain, print, printJson, terminalOf } from "../../../terminal/terminal.ts";
import { beliefTable } from "./belief-table.ts";
import { openSwimSocket } from "./swim-socket.ts";

/** Options of the commands that run members. */
export interface ProtocolFlags {
  readonly periodMs: number;
  readonly selection: "round-robin" | "random";
  readonly json?: boolean;
}

/** A line of `quorate swim join --json`. */
export interface ListChange {
  /** Time of day; in the demo, time since its start. */
  readonly atMs: number;
  readonly self: number;
  readonly member: number;
  readonly status: MemberStatus;
  readonly incarnation: number;
}

/**
 * Adapts the host's `Sessions` port to the `Links` port that SWIM uses: it passes messages on and ignores session
 * events.
 */
const datagrams: Module<{
  provides: Links<SwimMessage>;
  uses: { host: Sessions<SwimMessage> };
  state: Record<never, never>;
}> = {
  name: "datagrams",
  source: "RFC 768",
  init: () => ({}),
  upon: {
    request: { send: (_s, io, to, message) => io.host.send(to, message) },
    host: {
      deliver: (_s, io, from, message) => io.up.deliver(from, message),
      opened: () => undefined,
      ended: () => undefined,
    },
  },
};

const changeText = ({ atMs, self, member, status, incarnation }: ListChange): string =>
  `${new Date(atMs).toISOString()}  ${member}  ${status.padEnd(7)}  incarnation ${incarnation}${member === self ? "  (this process)" : ""}`;

/** How long a leaving member keeps replying, at most. */
const lingerMsMax = 1_000;

/** `quorate swim join`. */
export const swimJoin = async (
  contacts: readonly number[],
  flags: ProtocolFlags & { readonly port: number; readonly stopOnStdinEnd?: boolean },
): Promise<number> => {
  const { periodMs, selection, json = false } = flags;
  const socket = await openSwimSocket(flags.port);
  const self = socket.port;
  using stop = new StopRequest(stopSignals);
  if (flags.stopOnStdinEnd === true) stop.watchInput();
  const lonely = setTimeout(
    () => {
      if (contacts.length > 0)
        complain(`quorate: no reply from port ${contacts.join(", ")} yet. Is a member running there? Still trying.`);
    },
    2_000 + 2 * periodMs,
  );
  const report =
    (status: MemberStatus) =>
    (member: number, incarnation: number): void => {
      if (member !== self) clearTimeout(lonely);
      const change = { atMs: Date.now(), self, member, status, incarnation };
      print(json ? JSON.stringify(change) : changeText(change));
    };
  const failures: unknown[] = [];
  const host = new ClientHost({
    stack: stack(swim({ periodMs, selection }), { links: stack(datagrams, { host: sessionsOfClient<SwimMessage>() }) }),
    self,
    servers: contacts.filter((port) => port !== self),
    carrier: { send: socket.send, flush: () => undefined },
    on: { alive: report("alive"), suspect: report("suspect"), dead: report("dead"), left: report("left") },
    onFailure(error) {
      failures.push(error);
      stop.request();
    },
  });
  socket.onMessage((from, message) => {
    if (from !== self) host.deliver(from, message);
  });
  await stop.received;
  clearTimeout(lonely);
  host.requests.leave();
  await sleep(Math.min(3 * periodMs, lingerMsMax));
  host.stop();
  socket.close();
  if (failures.length > 0) throw failures[0];
  return 0;
};

const attemptsMax = 20;
const attemptMs = 100;

/**
 * `quorate swim members`. It asks a member for its list by sending an empty `sync` message, which does not add the
 * sender to the group.
 */
export const swimMembers = async (port: number, { json = false }: { readonly json?: boolean }): Promise<number> => {
  const socket = await openSwimSocket(0);
  const replies = new Map<number, readonly Belief[]>();
  socket.onMessage((from, { kind, gossip = [] }) => {
    if (kind === "list") replies.set(from, gossip);
  });
  const named = (isWanted: (status: MemberStatus) => boolean): readonly number[] => [
    ...new Set([port, ...[...replies.values()].flat().flatMap(([node, status]) => (isWanted(status) ? [node] : []))]),
  ];
  for (let attempt = 0; attempt < attemptsMax && named(isMember).some((member) => !replies.has(member)); attempt++) {
    for (const member of named((status) => status !== "left"))
      if (!replies.has(member)) socket.send(member, { kind: "sync" });
    await sleep(attemptMs);
  }
  socket.close();
  if (replies.size === 0)
    throw new CliError(
      exitUnavailable,
      `no member replies on UDP port ${port}. Start one: quorate swim join --port ${port}`,
    );
  const lists = named(() => true)
    .toSorted((a, b) => a - b)
    .map((member) => ({ member, list: replies.get(member) ?? null }));
  if (json) printJson({ lists });
  else print(beliefTable(lists, terminalOf().width));
  return 0;
};
