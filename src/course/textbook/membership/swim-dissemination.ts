// SWIM's dissemination component: the membership list, and the news that travels on the messages of the failure detector.
import type { IO, NodeId } from "../../../model/index.ts";
import {
  type Belief,
  isMember,
  memberStatuses,
  membersMax,
  type Probe,
  type Swim,
  type SwimRules,
} from "./swim-types.ts";

type State = Swim["state"];

/** The correct rules. */
export const swimRules: SwimRules = {
  overrides: (incarnationsAhead, statusesAhead) =>
    incarnationsAhead > 0 || (incarnationsAhead === 0 && statusesAhead > 0),
  refutingIncarnation: (rumored) => rumored + 1,
  syncsWith: (status) => status !== "left",
};

/** Maximum number of news entries in one message. */
const newsMax = 6;

/** How often a news entry is sent: λ log n times, with λ = 3. */
const timesSentMax = (n: number): number => 3 * (32 - Math.clz32(n));

/** Sends a message of a probe, with the news that was sent least often. */
export const sendWithNews = (s: State, io: IO<Swim>, to: NodeId, probe: Probe): void => {
  const news = [...s.timesSent].sort(([, a], [, b]) => a - b).slice(0, newsMax);
  for (const [node, times] of news) {
    if (times + 1 < timesSentMax(s.list.size)) s.timesSent.set(node, times + 1);
    else s.timesSent.delete(node);
  }
  const nodes = new Set(news.map(([node]) => node));
  // If the receiver is not listed as alive, tell it so. It can refute only a rumor that reaches it.
  if (s.list.has(to) && s.list.get(to)![1] !== "alive") nodes.add(to);
  io.links.send(to, nodes.size === 0 ? probe : { ...probe, gossip: [...nodes].map((node) => s.list.get(node)!) });
};

/** Changes an entry of the list, and begins to spread it. */
export const believe = (s: State, io: IO<Swim>, belief: Belief): void => {
  const [node, status, incarnation] = belief;
  s.list.set(node, belief);
  s.timesSent.set(node, 0);
  io.up[status](node, incarnation);
};

/** Makes room for an unknown process, if possible. A full list forgets a former member in favor of a present one. */
const admit = (s: State, io: IO<Swim>, [node, status]: Belief): boolean => {
  if (s.list.size >= membersMax) {
    const former = [...s.list.values()].find((entry) => entry[0] !== io.self && !isMember(entry[1]));
    if (former === undefined || !isMember(status)) return false;
    s.list.delete(former[0]);
    s.timesSent.delete(former[0]);
  }
  s.round.splice(io.random("position", s.round.length + 1), 0, node);
  return true;
};

/** Takes in a rumor, or a finding of this process's own failure detector. */
export const learn = (s: State, io: IO<Swim>, rumor: Belief, suspicionMs: number, rules: SwimRules): void => {
  const [node, status, incarnation] = rumor;
  const known = s.list.get(node);
  if (known !== undefined) {
    const [, knownStatus, knownIncarnation] = known;
    const statusesAhead = memberStatuses.indexOf(status) - memberStatuses.indexOf(knownStatus);
    if (!rules.overrides(incarnation - knownIncarnation, statusesAhead)) return;
    if (node === io.self) {
      io.mark("rumor refuted");
      return believe(s, io, [node, knownStatus, rules.refutingIncarnation(incarnation)]);
    }
  } else if (!admit(s, io, rumor)) return io.note("the list is full", node);
  believe(s, io, rumor);
  if (status === "suspect") io.timers.suspicion.set(suspicionMs, node);
  else io.timers.suspicion.cancel(node);
};
