import type { NodeId, TraceEvent } from "../../../../model/index.ts";
import type { EventLabel, MessageLabel, Picture } from "../../../../tools/lesson-engine/index.ts";
import { type Cell, hueOf, type Snapshot } from "../../../../tools/simulator/index.ts";
import { clusterFace } from "./cluster.playground.ts";
import { electionViews, roleOf, serverOf } from "./figure-2.views.ts";
import type { Figure2Message } from "./figure-2-types.ts";

const messageLabel = ({ data, peer }: TraceEvent, before: readonly TraceEvent[]): MessageLabel | null => {
  if (before.findLast(({ kind, node }) => node === peer && /crash|recover/.test(kind))?.kind === "crash") return null;
  const m = data as Figure2Message<string>;
  const tone = hueOf(m.term);
  if (m.kind === "RequestVote") return { text: `vote for me in term ${m.term}?`, tone };
  if (m.kind === "RequestVoteReply")
    return { text: m.voteGranted ? "yes" : "no", tone: m.voteGranted ? tone : "plain", isReply: true };
  return m.kind === "AppendEntries" ? { text: "heartbeat", tone } : null;
};

const eventLabel = ({ kind, name, data }: TraceEvent): EventLabel | null => {
  if (kind === "boot") return { text: "starts", tone: "plain" };
  if (kind === "timer" && name === "election") return { text: "times out", tone: "amber" };
  if (kind !== "indication" || name !== "elected") return null;
  const [term] = data as readonly [number];
  return { text: `wins term ${term}`, tone: hueOf(term) };
};

const waits: EventLabel = { text: "waits", tone: "plain" };

/** Draws the elections of figure 2, with the time of each row. */
export const raftElectionPicture: Picture = {
  legend: "Each term has a colour. Answers to heartbeats and messages to a crashed server are not drawn.",
  message: messageLabel,
  event: eventLabel,
  role: roleOf,
  time: (ms) => `${ms} ms`,
  instant: () => ({ ...waits, lane: 0, beside: [1, 2].map((lane) => ({ ...waits, lane })) }),
  views: (snapshot) => electionViews(snapshot).filter(({ kind }) => kind !== "quorums"),
};

/** A server's term, with the votes that it has collected or the one that it has given. */
export const electionFace = (node: NodeId, snapshot: Snapshot): Cell => {
  const { role, votedFor } = serverOf(node, snapshot);
  const hasVoted = role === "follower" && votedFor !== null;
  return { ...clusterFace(node, snapshot), ...(hasVoted && { detail: `voted ${snapshot.names[votedFor]}` }) };
};

/** Draws the elections without the timers, for runs that are only about votes. */
export const raftVotesPicture: Picture = {
  ...raftElectionPicture,
  event: (event) => (event.kind === "boot" ? null : eventLabel(event)),
  views: (snapshot) => electionViews(snapshot).filter(({ kind }) => kind !== "bars"),
};
