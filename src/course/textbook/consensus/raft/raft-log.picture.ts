import type { TraceEvent } from "../../../../model/index.ts";
import type { EventLabel, MessageLabel, Picture } from "../../../../tools/lesson-engine/index.ts";
import { type Cell, hueOf, type Snapshot, type StateView } from "../../../../tools/simulator/index.ts";
import { entryText, logsView, roleOf } from "./figure-2.views.ts";
import type { Figure2Message } from "./figure-2-types.ts";

const messageLabel = ({ data }: TraceEvent, namesCommit: boolean): MessageLabel => {
  const m = data as Figure2Message<string>;
  const tone = hueOf(m.term);
  if (m.kind === "AppendEntriesReply")
    return {
      ...(m.success ? { text: `ok up to ${m.matchIndex}`, tone } : { text: "reject", tone: "amber" }),
      isReply: true,
    };
  if (m.kind === "RequestVote")
    return { text: `vote for me? my log ends in ${entryText(m.lastLogIndex, m.lastLogTerm)}`, tone };
  if (m.kind === "RequestVoteReply") return { text: m.voteGranted ? "yes" : "no", tone, isReply: true };
  const commit = m.leaderCommit === 0 ? "" : `, commit ${m.leaderCommit}`;
  if (m.entries.length === 0) return { text: `heartbeat${commit}`, tone };
  const commands = m.entries.map(({ command }) => command).join(" ");
  const after = m.prevLogIndex === 0 ? "" : ` after ${entryText(m.prevLogIndex, m.prevLogTerm)}`;
  return { text: `append ${commands}${after}${namesCommit ? commit : ""}`, tone };
};

/** The command that a leader has just appended. It is the last entry of the leader's next message. */
const newCommandOf = ({ node }: TraceEvent, after: readonly TraceEvent[]): string => {
  const { data } = after.find((one) => one.kind === "send" && one.node === node)!;
  return (data as Figure2Message<string> & { kind: "AppendEntries" }).entries.at(-1)!.command;
};

const isCommit = ({ kind, name }: TraceEvent): boolean => kind === "indication" && name === "committed";

const isCommand = ({ kind, name }: TraceEvent): boolean => kind === "call" || (kind === "timer" && name === "propose");

/** Entries that a server commits at once share a label. */
const eventLabel = (
  event: TraceEvent,
  before: readonly TraceEvent[],
  after: readonly TraceEvent[],
): EventLabel | null => {
  if (isCommand(event)) return { text: `gets ${newCommandOf(event, after)}`, tone: "plain" };
  const isAlong = (other: TraceEvent): boolean => isCommit(other) && other.node === event.node && other.at === event.at;
  if (!isCommit(event) || after.some(isAlong)) return null;
  const commands = [...before.filter(isAlong), event].map(({ data }) => (data as readonly string[])[2]);
  return { text: `commits ${commands.join(" ")}`, tone: "good" };
};

/** A client gets its answer when the server that took its command commits it as a leader. */
const clientsView = ({ events, names }: Snapshot): readonly StateView[] => {
  const lines = events.flatMap((event, at): readonly Cell[] => {
    if (!isCommand(event)) return [];
    const command = newCommandOf(event, events.slice(at + 1));
    const later = events.slice(at).filter(({ node }) => node === event.node);
    const commit = later.findIndex((one) => isCommit(one) && (one.data as readonly string[])[2] === command);
    const cause = later.slice(0, commit).findLast(({ kind }) => kind === "deliver")?.data as Figure2Message<string>;
    const isDone = commit >= 0 && cause.kind === "AppendEntriesReply";
    return [
      {
        text: `${command}, sent to ${names[event.node!]}: ${isDone ? "done" : "no answer"}`,
        tone: isDone ? "good" : "amber",
      },
    ];
  });
  return lines.length === 0 ? [] : [{ kind: "lines", title: "What the clients were told", lines }];
};

/** Draws the messages and logs of three servers of figure 2. */
export const raftLogPicture: Picture = {
  legend:
    "“2:t1” is the entry at index 2, created in term 1. Each term has a colour, and committed entries are filled. A grey box stands for messages that are not drawn.",
  place: () => ({ as: "server" }),
  message: (send) => messageLabel(send, false),
  event: eventLabel,
  role: roleOf,
  views: (snapshot) => [logsView(snapshot), ...clientsView(snapshot)],
};

/** Also shows the commit index that each append carries. */
export const raftCommitPicture: Picture = { ...raftLogPicture, message: (send) => messageLabel(send, true) };
