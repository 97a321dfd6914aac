import {
  arrives,
  cutsOff,
  fires,
  type Handler,
  heals,
  type Lesson,
  type LessonStep,
  type Move,
  summary,
  together,
} from "../../../lesson/index.ts";
import { figure2Scenario } from "./figure-2.scenario.ts";
import type { Figure2Message } from "./figure-2-types.ts";
import { raftLogPicture } from "./raft-log.picture.ts";

type Message = Figure2Message<string>;

/** The commands that reach a follower, by the term of their leader. */
const commands = ["", "x=1", "x=3", "x=5"];

/** The entries are given by their terms. */
const append = (
  term: number,
  [prevLogIndex, prevLogTerm]: readonly [number, number],
  terms: readonly number[],
  leaderCommit: number,
): Message => {
  const entries = terms.map((each) => ({ term: each, command: commands[each]! }));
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
const proposal = [
  summary(
    "s1 wins the election of term 1",
    ...wins("s1", "s2"),
    ...broadcast("s1", ["s2", "s3"], append(1, [0, 0], [], 0)),
  ),
  newCommand("s1"),
];
const majority = exchange("s1", "s2", first);
const announcement = [
  ...exchange("s1", "s3", first),
  fires("s1", "log.heartbeat"),
  ...broadcast("s1", ["s2", "s3"], append(1, [1, 1], [], 1)),
];
const cutOff = [cutsOff("s1"), newCommand("s1")];
const secondTerm = [
  summary("s2 wins term 2 with the vote of s3", ...wins("s2", "s3"), ...exchange("s2", "s3", append(2, [1, 1], [], 1))),
  newCommand("s2"),
  ...exchange("s2", "s3", append(2, [1, 1], [2], 1)),
];
const thirdElection = [
  summary("s3 learns of the commit", fires("s2", "log.heartbeat"), ...exchange("s2", "s3", append(2, [2, 2], [], 2))),
  ...wins("s3", "s2"),
];
const reunion = [summary("s3 sends a first heartbeat", ...exchange("s3", "s2", append(3, [2, 2], [], 2))), heals()];
const thirdAppend = [broadcast("s3", ["s1", "s2"], append(3, [2, 2], [3], 2))[0]!, arrives("s1", "s3", reply)];
const secondReply = arrives("s2", "s3", reply);
const repair = [secondReply, ...exchange("s3", "s1", append(3, [1, 1], [2, 3], 2))];
const conflict = [
  summary(
    "as before: s3 leads, only s1 has 2:t1",
    ...proposal,
    ...majority,
    ...announcement,
    ...cutOff,
    ...secondTerm,
    ...thirdElection,
    ...reunion,
  ),
  newCommand("s3"),
];

const watch: readonly LessonStep[] = [
  {
    part: "watch",
    title: "The leader appends a command",
    caption:
      "Each election starts a new term, with at most one leader. s1 leads term 1, and puts a [new command], x=1, into its log as 1:t1: index 1, term 1. Then it sends [append 1:t1, commit 0]: nothing is committed yet.",
    moves: proposal,
    handler: "propose",
    question: {
      text: "A committed entry is final, and its command is executed. What is the earliest safe moment to commit?",
      options: [
        { text: "At once", reply: "If s1 crashed now, a new leader without the entry could overwrite it." },
        { text: "When one follower has it", reply: "With s1, that is a majority: two of three.", isRight: true },
        { text: "When both have it", reply: "That is safe, but one crashed follower would stop everything." },
      ],
    },
  },
  {
    part: "watch",
    title: "The leader commits its entry once a majority has it",
    caption:
      "s2 stores the entry and answers [ok 1], “I have your log up to index 1”. Now two of three servers have it, so s1 [commits 1:t1] without waiting for s3. A leader counts like this only for entries of its own term; earlier entries are committed with them.",
    moves: majority,
    handler: "commit",
  },
  {
    part: "watch",
    title: "The followers learn of the commit",
    caption:
      "Every append says how far the leader has committed. So does a heartbeat, an empty append that the leader sends regularly. After [heartbeat, commit 1], each follower [commits 1:t1] too.",
    moves: announcement,
    handler: "append",
  },
  {
    part: "watch",
    title: "The leader is cut off",
    caption:
      "A partition separates s1 from the others, and s1 doesn't notice. It appends another [new command], x=2, but its messages don't get through: [lost append 2:t1 after 1:t1, commit 1]. Only s1 has this entry, so it is not committed.",
    moves: cutOff,
    handler: "propose",
  },
  {
    part: "watch",
    title: "The logs diverge",
    caption:
      "The others hear no heartbeat, and elect s2. It never saw x=2, so it puts x=3 at index 2, copies it to s3, and [commits 2:t2]. Now index 2 holds two different entries, and s1 still believes that it leads.",
    moves: secondTerm,
    handler: "commit",
  },
  {
    part: "watch",
    title: "A new leader has every committed entry",
    caption:
      "The heartbeats of s2 are late, so s3 starts an election: [vote for me? last 2:t2]. A server votes only for a log that is at least as new as its own, by the term and then the index of the last entry. s2 answers [yes], so s3 leads term 3. s1, with 2:t1, would have been refused.",
    moves: thirdElection,
    handler: "vote",
  },
  {
    part: "watch",
    title: "Each append names the entry before it",
    caption:
      "The partition ends. s3 gets a [new command], x=5, and sends [append 3:t3 after 2:t2, commit 2]. “After 2:t2” names the entry that a follower must already have.",
    moves: [...reunion, newCommand("s3")],
    handler: "propose",
    question: {
      text: "What does s1 do when that append arrives?",
      options: [
        { text: "It adds the entry", reply: "Then it would keep x=2 at index 2, where the others have x=3." },
        { text: "It rejects it", reply: "Its entry at index 2 is of term 1, not of term 2.", isRight: true },
      ],
    },
  },
  {
    part: "watch",
    title: "A follower rejects what does not fit",
    caption:
      "s1 sees the higher term and becomes a follower. “After 2:t2” is a condition, and s1 has 2:t1, so it answers [reject]. The leader goes back by one entry, and tries [append 2:t2 3:t3 after 1:t1, commit 2].",
    moves: thirdAppend,
    handler: "append",
  },
  {
    part: "watch",
    title: "The leader's entries replace the follower's",
    caption:
      "With the answer of s2, the leader [commits 3:t3]. s1 does have 1:t1, so [append 2:t2 3:t3 after 1:t1, commit 2] fits. s1 deletes x=2, which was never committed, takes the leader's entries, and [commits 2:t2] like the others.",
    moves: repair,
    handler: "append",
    verdict: "holds",
  },
];

const handler = (anchor: string, handles: Handler["handles"]): Handler => ({
  file: "src/textbook/consensus/raft/figure-2.ts",
  anchor,
  handles,
});

export const raftLogLesson: Omit<Lesson, "number"> = {
  id: "raft-log",
  title: "Raft's log",
  problem:
    "Servers stay alike only if they apply the same commands in the same order. A leader fixes that order in a log, but leaders change and leave half-copied entries behind.",
  rule: "A leader commits an entry of its own term once a majority has it, and with it all earlier ones. A follower accepts entries only if the entry before them matches in index and term; otherwise the leader goes back, and replaces the follower's conflicting entries.",
  keywords: ["Raft log replication", "AppendEntries", "commit index", "log matching", "replicated log", "consensus"],
  scenario: figure2Scenario,
  parameters: { user: "writing-leader", commands: 2 },
  property: { id: "StateMachineSafety", name: "All servers commit the same entry at each index" },
  picture: raftLogPicture,
  handlers: {
    propose: handler("propose(s, io, command) {", ({ kind, name }) => kind === "timer" && name === "propose"),
    append: handler(
      "const append = ",
      ({ kind, data }) => kind === "deliver" && (data as Message).kind === "AppendEntries",
    ),
    vote: handler(
      'case "RequestVote": {',
      ({ kind, data }) => kind === "deliver" && (data as Message).kind === "RequestVote",
    ),
    commit: handler("whenever(s, io) {", ({ kind, name }) => kind === "indication" && name === "committed"),
  },
  runs: [
    { steps: watch },
    {
      action: "Break it: followers skip the check",
      bug: "skips-consistency-check",
      steps: [
        {
          part: "break",
          title: "A follower only checks the length of its log",
          caption:
            "The same [append 3:t3 after 2:t2, commit 2] is on its way to s1. Now a follower does not compare the previous entry's term: any entry at index 2 is good enough, so s1 will accept.",
          moves: conflict,
          handler: "propose",
          question: {
            text: "The append also says “commit 2”. Which command does s1 then execute at index 2?",
            options: [
              { text: "x=2", reply: "“commit 2” names only an index, and s1 has x=2 there.", isRight: true },
              { text: "x=3", reply: "The leader means x=3, but s1 has never received it." },
            ],
          },
        },
        {
          part: "why",
          title: "Two commands are committed at one index",
          caption:
            "s1 obeys the “commit 2” in [append 3:t3 after 2:t2, commit 2], and [commits 2:t1]: it executes x=2 where the others executed x=3. It answers [ok 3], so the leader will never repair this log.",
          moves: thirdAppend,
          handler: "append",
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
            "s1 answers [reject] again, is repaired, and [commits 2:t2] like the others. An index and a term identify one entry, and this consistency check puts it only after the leader's previous one. So two logs with a common entry are equal up to it: Log Matching.",
          moves: [...conflict, ...thirdAppend, ...repair],
          handler: "append",
          verdict: "holds",
        },
      ],
    },
  ],
};
