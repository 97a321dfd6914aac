import type { EventLabel, MessageLabel, Picture } from "../../../lesson/index.ts";
import type { TraceEvent } from "../../../model/index.ts";
import { hueOf } from "../../../simulate/index.ts";
import { entryText, logsView, roleOf } from "./figure-2.views.ts";
import type { Figure2Message } from "./figure-2-types.ts";

const messageLabel = ({ data }: TraceEvent): MessageLabel | null => {
  const m = data as Figure2Message<string>;
  const tone = hueOf(m.term);
  if (m.kind === "AppendEntriesReply")
    return m.success ? { text: `ok ${m.matchIndex}`, tone } : { text: "reject", tone: "amber" };
  if (m.kind === "RequestVote") return { text: `vote for me? last ${entryText(m.lastLogIndex, m.lastLogTerm)}`, tone };
  if (m.kind === "RequestVoteReply") return { text: m.voteGranted ? "yes" : "no", tone };
  if (m.entries.length === 0) return { text: `heartbeat, commit ${m.leaderCommit}`, tone };
  const entries = m.entries.map(({ term }, at) => entryText(m.prevLogIndex + 1 + at, term)).join(" ");
  const after = m.prevLogIndex === 0 ? "" : ` after ${entryText(m.prevLogIndex, m.prevLogTerm)}`;
  return { text: `append ${entries}${after}, commit ${m.leaderCommit}`, tone };
};

const isCommit = ({ kind, name }: TraceEvent): boolean => kind === "indication" && name === "committed";

/** Entries that a server commits at once share the label of the last. */
const eventLabel = (
  event: TraceEvent,
  before: readonly TraceEvent[],
  after: readonly TraceEvent[],
): EventLabel | null => {
  if (event.kind === "call" || (event.kind === "timer" && event.name === "propose"))
    return { text: "new command", tone: "plain" };
  const isAlong = (other: TraceEvent): boolean => isCommit(other) && other.node === event.node && other.at === event.at;
  if (!isCommit(event) || after.some(isAlong)) return null;
  const [index, term] = event.data as [number, number];
  const commands = [...before.filter(isAlong), event].map(({ data }) => (data as readonly string[])[2]);
  return { text: `commits ${entryText(index, term)}`, detail: commands.join(", "), tone: "good" };
};

/** Draws the messages and logs of three servers of figure 2. */
export const raftLogPicture: Picture = {
  legend:
    "“2:t1” is the entry at index 2 that the leader of term 1 created. Each term has a colour. “append” is the AppendEntries RPC. A grey bar stands for messages that are not drawn.",
  message: messageLabel,
  event: eventLabel,
  role: roleOf,
  views: (snapshot) => [logsView(snapshot)],
};
