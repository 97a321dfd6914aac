import type { TimedExamples } from "../../timed-example.setup.ts";
import { forwarded, heartbeats, notes } from "../omissions.setup.ts";

export const raftExamples: TimedExamples = {
  "consensus/raft-figure-2-of-four": {
    hidesRoutine: true,
    hides: { ...notes, ...heartbeats, ...forwarded, "replies to heartbeats": ["AppendEntriesReply(t1, yes, index 0"] },
    calls: [[100, "s1", "write", "a"]],
    parts: [
      ["s1 RequestVoteReply", "s1 times out first, asks for votes, and wins term 1."],
      [
        "s1 writeReturn",
        "It appends a write to its log and copies it to the others. With three of four copies, the write is committed.",
      ],
    ],
  },
};
