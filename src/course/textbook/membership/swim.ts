import type { IO, Module, NodeId } from "../../../model/index.ts";
import { believe, learn, sendWithNews, swimRules } from "./swim-dissemination.ts";
import { isMember, type Probe, type Swim, type SwimOptions, type SwimRules } from "./swim-types.ts";

type State = Swim["state"];

const otherMembers = (s: State, io: IO<Swim>): readonly NodeId[] =>
  [...s.list.values()].filter(([node, status]) => node !== io.self && isMember(status)).map(([node]) => node);

/** At most `count` of the nodes, in random order. */
const sample = (io: IO<Swim>, nodes: readonly NodeId[], count = nodes.length): NodeId[] => {
  const rest = [...nodes];
  return nodes.slice(0, count).map(() => rest.splice(io.random("member", rest.length), 1)[0]!);
};

/** Each round visits all members in a new order, so fewer than 2 n periods pass between two probes of a member. */
const nextInRound = (s: State, io: IO<Swim>): NodeId | undefined => {
  const isTarget = (node: NodeId): boolean => node !== io.self && isMember(s.list.get(node)?.[1]);
  if (!s.round.some(isTarget)) s.round = sample(io, [...s.list.keys()]);
  return s.round.splice(0, s.round.findIndex(isTarget) + 1).at(-1);
};

const sendList = (s: State, io: IO<Swim>, to: NodeId, kind: "sync" | "list"): void =>
  io.links.send(to, { kind, gossip: [...s.list.values()] });

/** Exchanges lists with one process. This is how a process joins, and it repairs what gossip has missed. */
const sync = (s: State, io: IO<Swim>, { syncsWith }: SwimRules): void => {
  const partners = [...new Set([...io.nodes, ...s.list.keys()])].filter(
    (node) => node !== io.self && syncsWith(s.list.get(node)?.[1]),
  );
  for (const partner of sample(io, partners, 1)) sendList(s, io, partner, "sync");
};

const onProbe = (s: State, io: IO<Swim>, from: NodeId, { kind, target, prober, period }: Probe): void => {
  if (kind === "ping") sendWithNews(s, io, from, { kind: "ack", target, prober, period });
  else if (kind === "ping-req") sendWithNews(s, io, target, { kind: "ping", target, prober, period });
  else if (prober !== io.self) sendWithNews(s, io, prober, { kind, target, prober, period });
  else if (period === s.period && target === s.probed?.[0]) {
    if (from !== target) io.mark("indirect ack");
    s.probed = null;
    io.timers.noAck.cancel();
  }
};

/**
 * SWIM: in each period a process pings one member, first directly, then through others. A member that does not reply is
 * suspected, and declared dead unless it refutes in time. The load per member does not depend on the size of the group.
 *
 * Source: Das, Gupta, Motivala 2002, SWIM: Scalable Weakly-consistent Infection-style Process Group Membership Protocol.
 */
export const swim = (options: SwimOptions = {}): Module<Swim> => {
  const { periodMs = 100, relays = 3, suspicionPeriods = 5, syncPeriods = 10, selection, known } = options;
  const rules = { ...swimRules, ...options.rules };
  const suspicionMs = suspicionPeriods * periodMs;
  return {
    name: "SWIM",
    source: "Das, Gupta, Motivala 2002",
    marks: ["indirect ack", "rumor refuted"],
    init: () => ({ list: new Map(), timesSent: new Map(), period: 0, round: [], probed: null }),
    start(s, io) {
      if (known === "members") for (const node of io.nodes) s.list.set(node, [node, "alive", 0]);
      else believe(s, io, [io.self, "alive", 0]);
      io.timers.period.set({ from: 0, to: periodMs });
    },
    upon: {
      request: {
        leave(s, io) {
          believe(s, io, [io.self, "left", s.list.get(io.self)![2]]);
          for (const member of sample(io, otherMembers(s, io), relays + 1)) sendList(s, io, member, "list");
          io.timers.period.cancel();
        },
      },
      links: {
        deliver(s, io, from, message) {
          for (const rumor of message.gossip ?? []) learn(s, io, rumor, suspicionMs, rules);
          if ("target" in message) onProbe(s, io, from, message);
          else if (message.kind === "sync") sendList(s, io, from, "list");
        },
      },
      timer: {
        period(s, io) {
          if (s.probed !== null) learn(s, io, [s.probed[0], "suspect", s.probed[2]], suspicionMs, rules);
          s.period++;
          io.timers.period.set(periodMs);
          const target = selection === "random" ? sample(io, otherMembers(s, io), 1)[0] : nextInRound(s, io);
          s.probed = target === undefined ? null : s.list.get(target)!;
          if (target === undefined || s.period % syncPeriods === 0) sync(s, io, rules);
          if (target === undefined) return;
          sendWithNews(s, io, target, { kind: "ping", target, prober: io.self, period: s.period });
          io.timers.noAck.set(periodMs / 3);
        },
        noAck(s, io) {
          if (s.probed === null) return;
          const [target] = s.probed;
          const others = otherMembers(s, io).filter((node) => node !== target);
          for (const relay of sample(io, others, relays))
            sendWithNews(s, io, relay, { kind: "ping-req", target, prober: io.self, period: s.period });
        },
        suspicion(s, io, node) {
          believe(s, io, [node, "dead", s.list.get(node)![2]]);
        },
      },
    },
  };
};
