import {
  arrives,
  fires,
  type Handler,
  type Lesson,
  type LessonStep,
  type Move,
  summary,
  together,
} from "../../../../lesson/index.ts";
import type { Figure2Message } from "../../figure-2/figure-2-types.ts";
import { figure2Scenario } from "../scenarios/figure-2.ts";
import { raftLogPicture } from "./raft-log.picture.ts";

type Message = Figure2Message<string>;

/** The entries are given by their terms. */
const append = (
  term: number,
  [prevLogIndex, prevLogTerm]: readonly [number, number],
  terms: readonly number[],
  leaderCommit: number,
): Message => {
  const entries = terms.map((each) => ({ term: each, command: "x" }));
  return { kind: "AppendEntries", term, prevLogIndex, prevLogTerm, entries, leaderCommit };
};

const reply = { kind: "AppendEntriesReply" };
const exchange = (leader: string, follower: string, message: Message): readonly Move[] => [
  arrives(leader, follower, message),
  arrives(follower, leader, reply),
];
const broadcast = (leader: string, followers: readonly string[], message: Message): readonly Move[] => [
  together(...followers.map((follower) => arrives(leader, follower, message))),
  together(...followers.map((follower) => arrives(follower, leader, reply))),
];
const wins = (candidate: string, voter: string): readonly Move[] => [
  fires(candidate, "log.election"),
  arrives(candidate, voter, { kind: "RequestVote" }),
  arrives(voter, candidate, { kind: "RequestVoteReply" }),
];
const newCommand = (leader: string): Move => fires(leader, "propose");

const first = append(1, [0, 0], [1], 0);
const heartbeat = append(1, [1, 1], [], 1);
const proposal = [summary("s1 wins the election of term 1", ...wins("s1", "s2")), newCommand("s1")];
const replication = [...exchange("s1", "s2", first), ...exchange("s1", "s3", first)];
const announcement = [fires("s1", "log.heartbeat"), ...broadcast("s1", ["s2", "s3"], heartbeat)];
const secondTerm = [
  summary("s2 wins term 2 with the vote of s3", ...wins("s2", "s3")),
  newCommand("s2"),
  ...exchange("s2", "s3", append(2, [1, 1], [2], 1)),
];
const thirdTerm = [
  summary(
    "s3 learns of the commit, then wins term 3",
    fires("s2", "log.heartbeat"),
    ...exchange("s2", "s3", append(2, [2, 2], [], 2)),
    ...wins("s3", "s2"),
  ),
  newCommand("s3"),
];
const thirdAppend = broadcast("s3", ["s1", "s2"], append(3, [2, 2], [3], 2));
const repair = exchange("s3", "s1", append(3, [1, 1], [2, 3], 2));
const conflict = [
  summary(
    "as before: s3 leads, only s1 has 2:t1",
    ...proposal,
    ...replication,
    ...announcement,
    newCommand("s1"),
    ...secondTerm,
    thirdTerm[0]!,
  ),
  ...thirdTerm.slice(1),
];

const watch: readonly LessonStep[] = [
  {
    part: "watch",
    title: "The leader appends a command",
    caption:
      "A [new command] goes to the end of the leader's log, marked with the leader's term. s1 then sends [append 1:t1] to both followers. The entry is not committed yet.",
    moves: proposal,
    question: {
      text: "When may s1 commit the entry, and answer the client?",
      options: [
        { text: "At once", reply: "If s1 crashed now, the only copy would be gone." },
        { text: "When one follower has it", reply: "With s1, that is a majority: two of three.", isRight: true },
        { text: "When both have it", reply: "That is safe, but one crashed follower would stop everything." },
      ],
    },
  },
  {
    part: "watch",
    title: "A majority commits it",
    caption:
      "s2 stores the entry and answers [ok 1]: its log matches up to index 1. Now two of three servers have it, so s1 [commits 1:t1] without waiting for s3. The followers don't know that yet.",
    moves: replication,
  },
  {
    part: "watch",
    title: "The followers learn of the commit",
    caption:
      "Every message of the leader carries its commit index. After [heartbeat, commit 1], each follower [commits 1:t1] too, and applies the command.",
    moves: announcement,
  },
  {
    part: "watch",
    title: "The leader is cut off",
    caption:
      "s1 appends another [new command], but the network fails, and each [lost append 2:t1 after 1:t1] goes nowhere. Only s1 has this entry, so it is not committed, and the client gets no answer.",
    moves: [newCommand("s1")],
  },
  {
    part: "watch",
    title: "The logs diverge",
    caption:
      "The others elect s2, which never saw that entry. It puts its own command at index 2, copies it to s3, and [commits 2:t2]. Now index 2 holds two different entries. s1 still believes that it leads.",
    moves: secondTerm,
  },
  {
    part: "watch",
    title: "Each append names the entry before it",
    caption:
      "Later s3 leads, and the network works again. [append 3:t3 after 2:t2] means: add this entry only if yours at index 2 is of term 2.",
    moves: thirdTerm,
    question: {
      text: "What does s1 do when that append arrives?",
      options: [
        { text: "It adds the entry", reply: "Then it would keep its own entry at index 2, which the others lack." },
        { text: "It rejects it", reply: "Its entry at index 2 is of term 1, not of term 2.", isRight: true },
      ],
    },
  },
  {
    part: "watch",
    title: "The leader goes back until the logs match",
    caption:
      "s2 accepts. But s1 has 2:t1, not 2:t2, so it answers [reject]. The leader goes back by one: [append 2:t2 3:t3 after 1:t1]. That matches, so s1 deletes its uncommitted entry and takes the leader's.",
    moves: [...thirdAppend, ...repair],
    verdict: "holds",
  },
];

const handler = (anchor: string, handles: Handler["handles"]): Handler => ({
  file: "src/consensus/raft/figure-2/figure-2.ts",
  anchor,
  handles,
});

/** The lesson `raft-log`. */
export const raftLogLesson: Lesson = {
  id: "raft-log",
  number: 19,
  title: "Raft's log",
  problem:
    "Servers stay alike only if they apply the same commands in the same order. A leader fixes that order in a log, but leaders change and leave half-copied entries behind.",
  rule: "A leader commits an entry of its own term once a majority has it. A follower accepts entries only if the entry before them matches in index and term; otherwise the leader goes back and overwrites.",
  keywords: ["Raft log replication", "AppendEntries", "commit index", "log matching", "replicated log", "consensus"],
  scenario: figure2Scenario,
  parameters: { user: "leader", commands: 2 },
  property: { id: "StateMachineSafety", name: "All servers commit the same entry at each index" },
  picture: raftLogPicture,
  handlers: [
    handler("propose(s, io, command) {", ({ kind, name }) => kind === "timer" && name === "propose"),
    handler("const append = ", ({ kind, data }) => kind === "deliver" && (data as Message).kind === "AppendEntries"),
    handler("whenever(s, io) {", ({ kind, name }) => kind === "indication" && name === "committed"),
  ],
  runs: [
    { steps: watch },
    {
      action: "Break it: don't compare the term before",
      bug: "skips-consistency-check",
      steps: [
        {
          part: "break",
          title: "s1 accepts the append",
          caption:
            "Now a follower only checks that its log is long enough. s1 has some entry at index 2, so it accepts [append 3:t3 after 2:t2], and answers [ok 3].",
          moves: [...conflict, ...thirdAppend],
          verdict: "violated",
        },
        {
          part: "why",
          title: "Two commands are committed at one index",
          caption:
            "The append also said that index 2 is committed. The leader meant 2:t2, but s1 [commits 2:t1]: a command that no other server has. The leader saw [ok 3], so it will never repair this log.",
          moves: [],
          verdict: "violated",
        },
      ],
    },
    {
      action: "Fix it: compare index and term",
      steps: [
        {
          part: "fix",
          title: "One matching entry proves the whole log before it",
          caption:
            "s1 answers [reject] again, is repaired, and [commits 2:t2] like the others. Every entry passed this check when it was added. So if two logs agree on one index and term, they agree on everything before it.",
          moves: [...conflict, ...thirdAppend, ...repair],
          verdict: "holds",
        },
      ],
    },
  ],
};
