// What the examples of Raft and Paxos leave out.

import type { Omissions } from "../../../tools/simulator/scenario/timed-example.ts";

type Hidden = NonNullable<Omissions["hides"]>;

export const notes: Hidden = {
  notes: [
    "from an earlier election",
    "no open session",
    "session ended",
    "ballot ",
    "not the leader",
    "refused",
    "a reply to no",
    "from an earlier term",
  ],
};
export const preVotes: Hidden = { "pre-votes": ["RequestPreVote"] };
export const replies: Hidden = { "replies to AppendEntries": ["AppendEntriesReply"] };
export const heartbeats: Hidden = {
  "AppendEntries without entries": [1, 2, 3].map((term) => `AppendEntries(t${term}, prev`),
};
export const forwarded: Hidden = { "copies of the request": ["request(", "op(", "change(", "transfer("] };
export const raft: Required<Pick<Omissions, "hides" | "hidesRoutine">> = {
  hidesRoutine: true,
  hides: { ...notes, ...preVotes, ...heartbeats, ...replies, ...forwarded },
};
export const ballots = {
  "other messages of Paxos": ["prepare", "promise", "refuse", "ballot", "accepted", "chosen"],
} as const;
