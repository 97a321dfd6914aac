import type { EventLabel, MessageLabel, Picture } from "../../../lesson/index.ts";
import type { TraceEvent } from "../../../model/index.ts";
import { hueOf } from "../../../simulate/index.ts";
import { electionViews, roleOf } from "./figure-2.views.ts";
import type { Figure2Message } from "./figure-2-types.ts";

const messageLabel = ({ data, peer }: TraceEvent, before: readonly TraceEvent[]): MessageLabel | null => {
  if (before.some(({ kind, node }) => kind === "crash" && node === peer)) return null;
  const m = data as Figure2Message<string>;
  const tone = hueOf(m.term);
  if (m.kind === "RequestVote") return { text: `vote for me in ${m.term}?`, tone };
  if (m.kind === "RequestVoteReply") return m.voteGranted ? { text: "yes", tone } : { text: "no", tone: "plain" };
  return m.kind === "AppendEntries" ? { text: "heartbeat", tone } : null;
};

const eventLabel = ({ kind, name, data }: TraceEvent): EventLabel | null => {
  if (kind === "boot") return { text: "starts", tone: "plain" };
  if (kind === "timer" && name === "election") return { text: "times out", tone: "amber" };
  if (kind !== "indication" || name !== "elected") return null;
  const [term] = data as readonly [number];
  return { text: `wins term ${term}`, tone: hueOf(term) };
};

/** Draws the elections of figure 2, with the time of each row. */
export const raftElectionPicture: Picture = {
  legend:
    "Each term has a colour. “vote for me in 1?” is the RequestVote RPC of term 1. Answers to heartbeats and messages to a crashed server are not drawn.",
  message: messageLabel,
  event: eventLabel,
  role: roleOf,
  time: (ms) => `${ms} ms`,
  views: electionViews,
};

/** Draws the elections without the timers, for runs that are only about votes. */
export const raftVotesPicture: Picture = {
  ...raftElectionPicture,
  views: (snapshot) => electionViews(snapshot).filter(({ kind }) => kind !== "bars"),
};
