import type { NodeId, TraceEvent } from "../../../../model/index.ts";
import type { EventLabel, MessageLabel, Picture } from "../../../../tools/lesson-engine/index.ts";
import { type Cell, hueOf, type Snapshot, type StateView } from "../../../../tools/simulator/index.ts";
import type { Figure2Message, Figure2Spec, LogEntry } from "./figure-2-types.ts";

export const threeServers: readonly string[] = ["s1", "s2", "s3"];

/** In both pictures the first leader is blue and the second is purple. */
const toneOfLeader = (node: NodeId, lanes: readonly string[]) => hueOf(lanes.length - node);

export const coordinatorOf = (node: NodeId, { state }: Snapshot): NodeId =>
  state<{ readonly coordinator: NodeId }>(node, "").coordinator;

const bullyMessages: { readonly [kind: string]: MessageLabel } = {
  ping: { text: "ping", tone: "teal" },
  pong: { text: "pong", tone: "teal", isReply: true },
  election: { text: "election", tone: "amber" },
  ok: { text: "ok", tone: "amber", isReply: true },
  coordinator: { text: "I lead", tone: "purple" },
};

const bullyEvent = (
  { kind, name, node, data, at }: TraceEvent,
  before: readonly TraceEvent[],
  lanes: readonly string[],
): EventLabel | null => {
  const hasPinged = (): boolean => before.findLast((one) => one.kind === "timer" && one.node === node)?.name === "ping";
  if (kind === "timer" && name === "noReply" && hasPinged()) return { text: "timeout", tone: "amber" };
  if (kind !== "answer" || at === 0) return null;
  const [leader] = data as [NodeId];
  if (leader !== node) return { text: `follows ${lanes[leader]}`, tone: toneOfLeader(leader, lanes) };
  const hasWaited = before.findLast((one) => one.node === node && /timer|deliver/.test(one.kind))?.kind === "timer";
  return { text: "takes over", tone: toneOfLeader(leader, lanes), ...(hasWaited && { detail: "after a timeout" }) };
};

const beliefs = (snapshot: Snapshot, lanes: readonly string[]): readonly StateView[] => {
  const leaders = lanes.filter((_, node) => snapshot.isUp(node) && coordinatorOf(node, snapshot) === node);
  const acting = leaders.map(
    (text): Cell => ({
      text: `★ ${text}`,
      tone: leaders.length > 1 ? "bad" : toneOfLeader(lanes.indexOf(text), lanes),
    }),
  );
  const cellOf = (node: NodeId): Cell => {
    const leader = coordinatorOf(node, snapshot);
    if (!snapshot.isUp(node)) return { text: "down" };
    return { text: leader === node ? "★ itself" : lanes[leader]!, tone: toneOfLeader(leader, lanes) };
  };
  const rows = [{ name: "leader", cells: [...lanes.keys()].map(cellOf) }];
  return [
    { kind: "table", title: "Whom each server takes for the leader", columns: lanes, rows },
    { kind: "lists", title: "Who acts as the leader", rows: [{ name: "now", items: acting }] },
  ];
};

/** Whom a server of the bully algorithm follows. */
export const bullyFace = (node: NodeId, snapshot: Snapshot): Cell => {
  const leader = coordinatorOf(node, snapshot);
  return leader === node ? { text: "leads" } : { text: "follows", detail: `s${leader + 1}` };
};

/** Draws the bully algorithm. */
export const bullyPicture = (lanes: readonly string[]): Picture => ({
  lanes,
  legend: "★ marks a server that acts as the leader.",
  message: ({ data }) => bullyMessages[(data as { readonly kind: string }).kind] ?? null,
  event: (event, before) => bullyEvent(event, before, lanes),
  role: (node, snapshot) =>
    coordinatorOf(node, snapshot) === node ? { text: "★ leader", tone: toneOfLeader(node, lanes) } : null,
  views: (snapshot) => beliefs(snapshot, lanes),
});

const stateOf = (node: NodeId, { state }: Snapshot) => state<Figure2Spec<string>["state"]>(node, "log");

const raftMessage = ({ data }: TraceEvent): MessageLabel | null => {
  const m = data as Figure2Message<string>;
  const tone = hueOf(m.term);
  if (m.kind === "RequestVote") return { text: `vote for me, term ${m.term}`, tone };
  if (m.kind === "RequestVoteReply") return { text: m.voteGranted ? "yes" : "no", tone, isReply: true };
  if (m.kind === "AppendEntriesReply") return { text: m.success ? "ok" : `no, term is ${m.term}`, tone, isReply: true };
  return { text: `${m.entries.length === 0 ? "I lead" : `store ${m.entries[0]!.command}`}, term ${m.term}`, tone };
};

/** Whether a leader learns of a later term from this event. */
const deposes = ({ kind, node, data }: TraceEvent, before: readonly TraceEvent[]): boolean => {
  const own = before.filter((one) => one.node === node);
  const termOf = (message: unknown): number => (message as Figure2Message<string>).term;
  return (
    kind === "deliver" &&
    own.some(({ name }) => name === "elected") &&
    own.every((one) => one.kind !== "deliver" || termOf(one.data) < termOf(data))
  );
};

const raftEvent = (event: TraceEvent, before: readonly TraceEvent[]): EventLabel | null => {
  const { kind, name, data } = event;
  if (deposes(event, before)) return { text: "steps down", tone: "plain" };
  if (kind === "timer" && name === "election") return { text: "timeout", tone: "amber" };
  if (kind !== "indication") return null;
  if (name === "elected") return { text: "takes over", tone: hueOf((data as [number])[0]) };
  return name === "committed" ? { text: `confirms ${(data as [number, number, string])[2]}`, tone: "good" } : null;
};

/** The voters of each term until a leader writes, and from then on the servers that store each write. */
const majorities = (snapshot: Snapshot): readonly StateView[] => {
  const nodes = [...threeServers.keys()];
  const logs = nodes.map((node) => snapshot.entries<LogEntry<string>>(node, "log", "entries"));
  const writes = new Map(logs.flat().map(({ command, term }) => [command, term]));
  const stored = [...writes]
    .toSorted(([, one], [, other]) => one - other)
    .map(([write, term]) => ({
      name: `${write}, term ${term}`,
      tone: hueOf(term),
      members: nodes.filter((node) => logs[node]!.some(({ command }) => command === write)),
    }));
  const voted = nodes.toReversed().flatMap((node) => {
    const { role, currentTerm, votes } = stateOf(node, snapshot);
    return role === "leader"
      ? { name: `term ${currentTerm}: ${threeServers[node]}`, tone: hueOf(currentTerm), members: votes }
      : [];
  });
  const [title, sets] =
    stored.length > 0 ? ["Who stores each write (2 of 3 needed)", stored] : ["Votes (2 of 3 needed)", voted];
  return [{ kind: "quorums", title, members: threeServers, sets }];
};

/** Draws Raft's terms and majorities, without its logs. */
export const majorityPicture: Picture = {
  legend:
    "★ marks a server that acts as the leader. Each term has a colour. The protocol is Raft. In the cluster, a server's log stands beside its name.",
  message: raftMessage,
  event: raftEvent,
  role: (node, snapshot) => {
    const { role, currentTerm } = stateOf(node, snapshot);
    const term = `term ${currentTerm}`;
    return role === "leader" ? { text: `★ leader, ${term}`, tone: hueOf(currentTerm) } : { text: term };
  },
  views: majorities,
};
