import { assert, type NodeId } from "../../../../model/index.ts";
import type { MembershipChange } from "../../../../service/consensus/raft/configuration.ts";
import type { LinePattern, Placeholders } from "./line-patterns.ts";
import type { Flight, ScriptedCluster } from "./scripted-cluster.ts";
import { nameOf } from "./transcript-text.ts";

type Action = (cluster: ScriptedCluster, parts: Placeholders) => void;

const settleMax = 10_000;

/**
 * Delivers the messages between the servers in `among`, and the replies that they cause, until none is left. If `kinds`
 * is given, messages of other kinds stay in transit.
 */
const settle = (cluster: ScriptedCluster, among: readonly NodeId[], kinds?: readonly string[]): void => {
  const isSelected = ({ from, to, message }: Flight): boolean =>
    among.includes(from) && among.includes(to) && (kinds === undefined || kinds.includes(message.kind));
  for (let delivered = 0; delivered < settleMax; delivered++) {
    const next = cluster.flights.find(isSelected);
    if (next === undefined) return;
    cluster.deliver(next);
  }
  throw new Error("the servers never stop sending messages");
};

const allServers = (cluster: ScriptedCluster): readonly NodeId[] => cluster.servers.map(({ id }) => id);

/**
 * Returns the messages in transit that satisfy `matches`. Throws if there are none, which is a mistake in the script.
 */
const inTransit = (cluster: ScriptedCluster, matches: (flight: Flight) => boolean): readonly Flight[] => {
  const found = cluster.flights.filter(matches);
  assert(found.length > 0, "no such message is in transit");
  return found;
};

const forEachInTransit = (
  cluster: ScriptedCluster,
  matches: (flight: Flight) => boolean,
  handler: (flight: Flight) => void,
): void => {
  for (const flight of inTransit(cluster, matches)) handler(flight);
};

/**
 * Makes a server start an election. If it still follows a leader, first fires its `silence` timer, which tells it that
 * the leader has sent nothing for too long.
 */
const startElection = (cluster: ScriptedCluster, node: NodeId): void => {
  if (cluster.servers[node]?.isArmed("silence") === true) cluster.fire(node, "silence");
  cluster.fire(node, "election");
};

const votes = ["RequestPreVote", "RequestPreVoteReply", "RequestVote", "RequestVoteReply"];

const changeOf = (words: readonly string[]): MembershipChange => {
  const change: { voters: NodeId[]; learners: NodeId[]; removed: NodeId[] } = { voters: [], learners: [], removed: [] };
  let part: NodeId[] = change.voters;
  for (const word of words.map((one) => one.replace(/,$/, ""))) {
    if (word === "voters") part = change.voters;
    else if (word === "learners") part = change.learners;
    else if (word === "without") part = change.removed;
    else part.push(Number(word.slice(1)) - 1);
  }
  return change;
};

const action = (text: string, handler: Action): LinePattern<Action> => ({ form: text, handler });

/** The actions that a script can use: the syntax of each line, and the function that executes it. */
export const actions: readonly LinePattern<Action>[] = [
  action("S starts an election", (cluster, { s }) => startElection(cluster, s)),
  action("S is elected by LIST", (cluster, { s, list }) => {
    startElection(cluster, s);
    settle(cluster, [s, ...list], votes);
    assert(cluster.servers[s]!.state.role === "leader", `${nameOf(s)} is not elected`);
  }),
  action("S suspects its leader", (cluster, { s }) => cluster.fire(s, "silence")),
  action("S sends heartbeats", (cluster, { s }) => cluster.fire(s, "heartbeat")),
  action("S checks its quorum", (cluster, { s }) => cluster.fire(s, "quorum")),
  action("S abandons its change", (cluster, { s }) => cluster.fire(s, "catchUp")),
  action("S abandons its transfer", (cluster, { s }) => cluster.fire(s, "transfer")),
  action("S proposes WORDS", (cluster, { s, words }) =>
    cluster.request(
      s,
      words.map((command) => ({ name: "propose", argument: command, label: command })),
    ),
  ),
  action("S gets reads WORDS", (cluster, { s, words }) =>
    cluster.request(
      s,
      words.map((label) => ({ name: "read", argument: undefined, label })),
    ),
  ),
  action("S starts the change WORDS", (cluster, { s, words }) =>
    cluster.request(s, [{ name: "changeMembers", argument: changeOf(words), label: words.join(" ") }]),
  ),
  action("S transfers leadership to TO", (cluster, { s, to }) =>
    cluster.request(s, [{ name: "transferLeadership", argument: to, label: `transfer to ${nameOf(to)}` }]),
  ),
  action("S saves a snapshot", (cluster, { s }) => cluster.saveSnapshot(s)),
  action("S crashes", (cluster, { s }) => cluster.crash(s)),
  action("S recovers", (cluster, { s }) => cluster.recover(s)),
  action("S loses its last N writes", (cluster, { s, n }) => cluster.loseWrites(s, n, "certain")),
  action("the last write of S is unreadable", (cluster, { s }) => cluster.loseWrites(s, 1, "possible")),
  action("S has a torn write", (cluster, { s }) => cluster.loseWrites(s, 0, "possible")),
  action("the disks of LIST stall", (cluster, { list }) => {
    for (const node of list) cluster.setStalled(node, true);
  }),
  action("the disks of LIST resume", (cluster, { list }) => {
    for (const node of list) cluster.setStalled(node, false);
  }),
  action("the disk of S writes once", (cluster, { s }) => cluster.syncOne(s)),
  action("the session of S and TO ends", (cluster, { s, to }) => cluster.endSession(s, to)),
  action("disconnect LIST", (cluster, { list }) => cluster.cut(list, allServers(cluster))),
  action("disconnect LIST from OTHERS", (cluster, { list, others }) => cluster.cut(list, others)),
  action("reconnect all", (cluster) => cluster.heal()),
  action("N ms pass", (cluster, { n }) => {
    cluster.clockMs += n;
  }),
  action("settle", (cluster) => settle(cluster, allServers(cluster))),
  action("settle LIST", (cluster, { list }) => settle(cluster, list)),
  action("deliver to LIST", (cluster, { list }) =>
    forEachInTransit(
      cluster,
      ({ to }) => list.includes(to),
      (flight) => cluster.deliver(flight),
    ),
  ),
  action("deliver KIND to LIST", (cluster, { list, kind }) =>
    forEachInTransit(
      cluster,
      ({ to, message }) => list.includes(to) && message.kind === kind,
      (flight) => cluster.deliver(flight),
    ),
  ),
  action("deliver from LIST to OTHERS", (cluster, { list, others }) =>
    forEachInTransit(
      cluster,
      ({ from, to }) => list.includes(from) && others.includes(to),
      (flight) => cluster.deliver(flight),
    ),
  ),
  action("deliver the last message to S", (cluster, { s }) => {
    const last = inTransit(cluster, ({ to }) => to === s).at(-1)!;
    cluster.deliver(last);
  }),
  action("lose to LIST", (cluster, { list }) =>
    forEachInTransit(
      cluster,
      ({ to }) => list.includes(to),
      (flight) => cluster.lose(flight),
    ),
  ),
  action("lose the rest", (cluster) =>
    forEachInTransit(
      cluster,
      () => true,
      (flight) => cluster.lose(flight),
    ),
  ),
];
