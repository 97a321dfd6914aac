import type { IO, Links, Module, NodeId } from "../../../model/index.ts";
import type { AtMostOnceMessage } from "./at-most-once.ts";
import type { Calls } from "./calls.ts";
import { type DeadlineRules, remainingTime } from "./deadline.ts";
import type { Invocation } from "./service.ts";

/** The server and the timeouts. */
export interface AtMostOnceClientOptions {
  readonly server: NodeId;
  readonly deadlineMs?: number;
  readonly retryMs?: number;
  readonly deadlines?: DeadlineRules;
  /** Injects a known bug. */
  readonly bug?: "ignores-its-deadline" | undefined;
}

interface Open {
  readonly call: number;
  readonly invocation: Invocation;
  /** A reading of this client's monotonic clock. */
  readonly expiry: number;
  /** The incarnation of the server that the call was sent to, or null before it was sent. */
  binding: number | null;
}

/** The types of the client. */
export type AtMostOnceClient = {
  provides: Calls;
  uses: { links: Links<AtMostOnceMessage> };
  state: { binding: number | null; open: Open[] };
  timers: { silence: []; deadline: [call: number] };
};

/**
 * At-most-once calls with deadlines: the client retries until it receives an answer or the deadline passes. If the
 * server restarts, the call fails, because the new incarnation can't know whether the old one executed it.
 *
 * Source: Birrell and Nelson 1984, Implementing Remote Procedure Calls, sections 3.2 and 3.3 (the identifier of the
 * exporter that changes at its restart).
 */
export const atMostOnceClient = ({
  server,
  deadlineMs = 200,
  retryMs = 50,
  deadlines = remainingTime,
  bug,
}: AtMostOnceClientOptions): Module<AtMostOnceClient> => ({
  name: "at-most-once client",
  source: "Birrell and Nelson 1984, 3.2 and 3.3",
  init: () => ({ binding: null, open: [] }),
  upon: {
    request: {
      call(s, io, call, invocation) {
        s.open.push({ call, invocation, expiry: io.clock("monotonic") + deadlineMs, binding: null });
        io.timers.deadline.set(deadlineMs, call);
        ask(s, io, server, deadlines);
        io.timers.silence.set(retryMs);
      },
    },
    timer: {
      silence(s, io) {
        if (s.open.length === 0) return;
        ask(s, io, server, deadlines);
        io.timers.silence.set(retryMs);
      },
      deadline(s, io, call) {
        if (bug === "ignores-its-deadline") return;
        s.open = s.open.filter((open) => open.call !== call);
        io.up.failed(call, "deadline");
      },
    },
    links: {
      deliver(s, io, _from, message) {
        if (message.kind === "bound") {
          if (s.binding !== null && message.binding <= s.binding) return io.note("bound already");
          s.binding = message.binding;
          for (const { call, binding } of s.open) {
            if (binding === null) continue;
            io.timers.deadline.cancel(call);
            io.up.failed(call, "server restarted");
          }
          s.open = s.open.filter(({ binding }) => binding === null);
          ask(s, io, server, deadlines);
        } else if (message.kind === "reply") {
          const open = s.open.find(({ call }) => call === message.call);
          if (open === undefined || message.incarnation !== io.incarnation)
            return io.note("an answer to no pending call");
          s.open = s.open.filter((other) => other !== open);
          io.timers.deadline.cancel(open.call);
          io.up.answer(open.call, open.invocation.method, message.answer);
        } else io.note("not for a client");
      },
    },
  },
});

/** Sends every pending call to the known incarnation of the server, or asks for the incarnation if it is unknown. */
const ask = (
  s: AtMostOnceClient["state"],
  io: IO<AtMostOnceClient>,
  server: NodeId,
  deadlines: DeadlineRules,
): void => {
  const { binding } = s;
  if (binding === null) return io.links.send(server, { kind: "bind" });
  const doneBelow = Math.min(...s.open.map(({ call }) => call));
  for (const open of s.open) {
    open.binding = binding;
    const { call, invocation, expiry } = open;
    const deadline = deadlines.stampOf(io.clock, Math.max(0, expiry - io.clock("monotonic")));
    io.links.send(server, {
      kind: "call",
      call,
      incarnation: io.incarnation,
      binding,
      doneBelow,
      deadline,
      invocation,
    });
  }
};
