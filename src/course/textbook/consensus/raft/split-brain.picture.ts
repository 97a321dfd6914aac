import type { NodeId, TraceEvent } from "../../../../model/index.ts";
import type { EventLabel, MessageLabel, Picture, PlaygroundRun } from "../../../../tools/lesson-engine/index.ts";
import { type Cell, hueOf, type Snapshot, type StateView } from "../../../../tools/simulator/index.ts";
import { clusterEvent, clusterMessage, clusterRole } from "./cluster.playground.ts";
import { serverOf } from "./figure-2.views.ts";
import type { Figure2Message, LogEntry } from "./figure-2-types.ts";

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
  place: () => ({ as: "server" }),
  legend: "★ marks a server that acts as the leader.",
  message: ({ data }) => bullyMessages[(data as { readonly kind: string }).kind] ?? null,
  event: (event, before) => bullyEvent(event, before, lanes),
  role: (node, snapshot) =>
    coordinatorOf(node, snapshot) === node ? { text: "★ leader", tone: toneOfLeader(node, lanes) } : null,
  views: (snapshot) => beliefs(snapshot, lanes),
});

export const logOf = (node: NodeId, { entries }: Snapshot): readonly LogEntry<string>[] =>
  entries(node, "log", "entries");

const raftMessage = (send: TraceEvent): MessageLabel | null => {
  const m = send.data as Figure2Message<string>;
  const label = clusterMessage(send);
  if (m.kind === "AppendEntriesReply")
    return m.success && m.matchIndex === 0 ? null : { ...label, text: m.success ? "ok" : `no, term ${m.term}` };
  if (m.kind !== "AppendEntries") return label;
  const [first, second] = m.entries;
  return { ...label, text: first ? `store ${first.command}${second ? ", …" : ""}` : `I lead, term ${m.term}` };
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

const raftEvent = (event: TraceEvent): EventLabel | null => {
  if (event.kind === "call") return { text: `books ${(event.data as [string])[0]}`, tone: "plain" };
  if (event.kind !== "indication" || event.name !== "committed") return clusterEvent(event);
  const [index, , buyer] = event.data as [number, number, string];
  return { text: index === 1 ? `confirms ${buyer}` : `turns ${buyer} away`, tone: index === 1 ? "good" : "plain" };
};

/** The voters of each term until a leader writes, and from then on the servers that store each write. */
const majorities = (snapshot: Snapshot): readonly StateView[] => {
  const nodes = [...threeServers.keys()];
  const logs = nodes.map((node) => logOf(node, snapshot));
  const writes = new Map(logs.flat().map(({ command, term }) => [command, term]));
  const stored = [...writes]
    .toSorted(([, one], [, other]) => one - other)
    .map(([write, term]) => ({
      name: `${write}, term ${term}`,
      tone: hueOf(term),
      members: nodes.filter((node) => logs[node]!.some(({ command }) => command === write)),
    }));
  const voted = nodes.toReversed().flatMap((node) => {
    const { role, currentTerm, votes } = serverOf(node, snapshot);
    return role === "leader"
      ? { name: `term ${currentTerm}: ${threeServers[node]}`, tone: hueOf(currentTerm), members: votes }
      : [];
  });
  const [title, sets] =
    stored.length > 0 ? ["Who stores each booking (2 of 3 needed)", stored] : ["Votes (2 of 3 needed)", voted];
  return [{ kind: "quorums", title, members: threeServers, sets }];
};

/** A server's bookings. Confirmed ones are filled. */
export const bookingStrip: NonNullable<PlaygroundRun["strip"]> = (node, snapshot) =>
  logOf(node, snapshot).map(({ command, term }, at) => ({
    text: command,
    tone: hueOf(term),
    isFilled: at < serverOf(node, snapshot).commitIndex,
  }));

/** Draws Raft as a service that sells one seat. */
export const bookingPicture: Picture = {
  legend:
    "Each term has a colour. The boxes are a server's log of bookings for one seat, and the first gets it. A filled box is confirmed.",
  place: () => ({ as: "server" }),
  message: raftMessage,
  event: raftEvent,
  role: clusterRole,
};

/** Also draws the majorities among three servers, and the moment at which a leader steps down. */
export const majorityPicture: Picture = {
  ...bookingPicture,
  event: (event, before) => (deposes(event, before) ? { text: "steps down", tone: "plain" } : raftEvent(event)),
  views: majorities,
};
