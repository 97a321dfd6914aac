import type { IO, Links, Module, NodeId } from "../../../model/index.ts";
import { peersOf } from "../peers.ts";
import type { Election } from "./election.ts";

type BullyPhase = "normal" | "awaits ok" | "awaits coordinator";

/** The rules that known bugs change. */
export interface BullyRules {
  /** A candidate asks all higher processes, since any of them may be alive. */
  readonly challenges: (node: NodeId, self: NodeId) => boolean;
  /** The process that took over may crash before it announces a winner. Then the election starts again. */
  readonly repeatsElection: () => boolean;
}

const bullyRules: BullyRules = {
  challenges: (node, self) => node > self,
  repeatsElection: () => true,
};

/** Options of the bully algorithm. */
export interface BullyOptions {
  /** Must exceed three message delays: a round trip, and the last announcement of a crashed coordinator. */
  readonly timeoutMs?: number;
  readonly rules?: Partial<BullyRules>;
}

interface Bully {
  provides: Election;
  uses: { links: Links<{ readonly kind: "election" | "ok" | "coordinator" | "ping" | "pong" }> };
  state: { phase: BullyPhase; coordinator: NodeId };
  timers: { ping: []; noReply: [] };
}

const follow = (s: Bully["state"], io: IO<Bully>, coordinator: NodeId, timeoutMs: number): void => {
  s.phase = "normal";
  s.coordinator = coordinator;
  io.timers.noReply.cancel();
  if (coordinator !== io.self) io.timers.ping.set(2 * timeoutMs);
  io.up.elected(coordinator);
};

/**
 * The bully algorithm: a process that suspects the coordinator asks all higher processes. If one replies, that one takes
 * over. If none does, the process announces itself.
 *
 * Source: Garcia-Molina 1982, Elections in a Distributed Computing System, in the form of van Steen and Tanenbaum.
 */
export const bully = ({ timeoutMs = 35, rules }: BullyOptions = {}): Module<Bully> => {
  const { challenges, repeatsElection } = { ...bullyRules, ...rules };
  const startElection = (s: Bully["state"], io: IO<Bully>): void => {
    s.phase = "awaits ok";
    for (const node of io.nodes) if (challenges(node, io.self)) io.links.send(node, { kind: "election" });
    io.timers.ping.cancel();
    io.timers.noReply.set(timeoutMs);
  };
  return {
    name: "bully election",
    source: "Garcia-Molina 1982",
    init: ({ nodes }) => ({ phase: "normal", coordinator: nodes.at(-1)! }),
    start(s, io) {
      if (io.incarnation === 0) follow(s, io, s.coordinator, timeoutMs);
      else startElection(s, io);
    },
    upon: {
      request: {
        elect(s, io) {
          if (s.phase === "normal") startElection(s, io);
        },
      },
      links: {
        deliver(s, io, from, { kind }) {
          switch (kind) {
            case "election":
              io.links.send(from, { kind: "ok" });
              if (s.phase === "normal") startElection(s, io);
              return;
            case "ok":
              if (s.phase !== "awaits ok") return;
              s.phase = "awaits coordinator";
              return io.timers.noReply.set(2 * timeoutMs);
            case "coordinator":
              return follow(s, io, from, timeoutMs);
            case "ping":
              return io.links.send(from, { kind: "pong" });
            case "pong":
              if (s.phase !== "normal" || from !== s.coordinator) return;
              io.timers.noReply.cancel();
              return io.timers.ping.set(2 * timeoutMs);
          }
        },
      },
      timer: {
        ping(s, io) {
          io.links.send(s.coordinator, { kind: "ping" });
          io.timers.noReply.set(timeoutMs);
        },
        noReply(s, io) {
          if (s.phase === "awaits ok") {
            follow(s, io, io.self, timeoutMs);
            for (const peer of peersOf(io)) io.links.send(peer, { kind: "coordinator" });
          } else if (s.phase === "normal" || repeatsElection()) startElection(s, io);
        },
      },
    },
  };
};
