import {
  allArrive,
  arrives,
  calls,
  crashes,
  cutsOff,
  drains,
  fires,
  type Handler,
  heals,
  type Lesson,
  type LessonProperty,
  type LessonStep,
  loses,
  type Move,
  starts,
  summary,
  together,
} from "../../../../tools/lesson-engine/index.ts";
import { clusterFace, clusterScenario, logStrip } from "./cluster.playground.ts";
import { figure2Scenario } from "./figure-2.scenario.ts";
import type { Figure2Message } from "./figure-2-types.ts";
import { raftCommitPicture, raftLogPicture } from "./raft-log.picture.ts";
import { raftLogPlayground } from "./raft-log.playground.ts";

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
const proposal = [summary("s1 wins the election of term 1", fires("s1", "log.election"), drains()), newCommand("s1")];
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
    title: "Every command goes through the leader's log",
    caption:
      "Servers with equal logs compute equal results. The leader s1 [gets x=1] from a client, and adds it to its log. We call this entry 1:t1, for index 1 and term 1. An AppendEntries message copies it to the followers: [append x=1].",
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
      "s2 stores the entry and answers [ok up to 1]: it has the leader's log up to index 1. Now two of three servers have the entry, so s1 [commits x=1] without waiting for s3. A committed entry is final: s1 executes it and answers the client.",
    moves: majority,
    handler: "commit",
  },
  {
    part: "watch",
    title: "The followers learn of the commit",
    caption:
      "The slow message reaches s3 too. Every message of the leader carries its commit index, which says how far it has committed. So after the next [heartbeat, commit 1], each follower [commits x=1] as well.",
    moves: announcement,
    handler: "append",
  },
  {
    part: "watch",
    title: "The leader is cut off",
    caption:
      "A partition separates s1 from the others, and s1 doesn't notice. It [gets x=2] and appends it, but its messages don't get through: [lost append x=2 after 1:t1]. Only s1 has this entry, so it is not committed, and the client gets no answer.",
    moves: cutOff,
    handler: "propose",
  },
  {
    part: "watch",
    title: "The logs diverge",
    caption:
      "The others hear no heartbeat, and elect s2. It never saw x=2, so it puts x=3 at index 2, copies it to s3, and [commits x=3]. Now index 2 holds two different entries, and s1 still believes that it leads.",
    moves: secondTerm,
    handler: "commit",
  },
  {
    part: "watch",
    title: "A voter checks the candidate's log",
    caption:
      "A heartbeat is late, so s3 starts an election: [vote for me? my log ends in 2:t2]. A voter refuses a log that is behind its own: one that ends in an earlier term, or in the same term but is shorter. The log of s3 is up to date, so s2 answers [yes].",
    moves: thirdElection,
    handler: "vote",
  },
  {
    part: "watch",
    title: "Each append names the entry before it",
    caption:
      "The partition ends. The new leader s3 [gets x=5], and sends [append x=5 after 2:t2]. “After 2:t2” is a condition: a follower must already have an entry of term 2 at index 2.",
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
      "s1 sees the higher term, and becomes a follower. The message needs 2:t2, but s1 has 2:t1, so it answers [reject]. The leader goes back one index and tries again: [append x=3 x=5 after 1:t1].",
    moves: thirdAppend,
    handler: "append",
  },
  {
    part: "watch",
    title: "The leader's entries replace the follower's",
    caption:
      "s2 has answered, so the leader [commits x=5]. The second try needs only 1:t1, which s1 has. So s1 deletes x=2, which was never committed, and takes the leader's entries. Then it [commits x=3], like the others.",
    moves: repair,
    handler: "append",
    verdict: "holds",
  },
];

const outdated: LessonStep = {
  id: "outdated",
  part: "fix",
  title: "A server that lacks a committed entry loses the election",
  caption:
    "Back to the diverged logs. This time s1 restarts, and starts an election before its log is repaired: [vote for me? my log ends in 2:t1]. Its log is as long as the others', but ends in an earlier term. Both answer [no], so the committed x=3 is safe.",
  moves: [
    summary(
      "as before: only s1 has 2:t1",
      ...[proposal, majority, announcement, cutOff, secondTerm].flat(),
      ...[crashes("s1"), starts("s1"), heals(), fires("s1", "log.election"), drains()],
    ),
    fires("s1", "log.election"),
    allArrive(),
    allArrive(),
  ],
  handler: "vote",
};

/** Delivers all messages between the two servers that are up, and drops those to the third. */
const alone = (one: string, other: string, down: string): readonly Move[] => [
  drains({ from: [one, other], to: [one, other] }),
  loses(one, down),
];

/** Figure 8 of the paper needs commands at chosen moments. Three servers are enough for it. */
const withClients = clusterScenario(["s1", "s2", "s3"], 60);

const isElected = (server: string, term: number): Move =>
  summary(`${server} wins term ${term}`, fires(server, "log.election"), drains());
const keepsToItself = (leader: string, command: string, ...others: readonly string[]): readonly Move[] => [
  calls(leader, "propose", command),
  ...others.map((other) => loses(leader, other)),
];
const twoEntries = [
  isElected("s1", 1),
  ...keepsToItself("s1", "x=1", "s2", "s3"),
  isElected("s3", 2),
  ...keepsToItself("s3", "x=5", "s1", "s2"),
  crashes("s3"),
];
const oldEntryCopied = [
  summary("s1 wins term 3", ...wins("s1", "s2"), loses("s1", "s3")),
  ...exchange("s1", "s2", append(3, [1, 1], [], 0)),
  ...exchange("s1", "s2", append(3, [0, 0], [1], 0)),
];
const thirdAsks = [
  summary("s3 restarts; term 3 is taken", starts("s3"), fires("s3", "log.election"), ...alone("s3", "s2", "s1")),
  fires("s3", "log.election"),
  loses("s3", "s1"),
  arrives("s3", "s2"),
  arrives("s2", "s3"),
];

const completeness: LessonProperty = {
  id: "LeaderCompleteness",
  name: "Leaders of later terms have every committed entry",
  violated: "s1 has executed x=1, and now s3 leads without it.",
};

const figure8: readonly LessonStep[] = [
  {
    id: "figure-8",
    part: "break",
    title: "Two leaders leave different entries",
    caption:
      "Is a majority always enough to commit? In this new run, s1 [gets x=1] and puts it at index 1, but its messages are lost. Then s3 wins term 2, [gets x=5], and puts that at index 1. Its messages are lost too, and it [crashes].",
    moves: twoEntries,
    handler: "propose",
  },
  {
    id: "old-entry",
    part: "break",
    title: "A majority gets the old entry",
    caption:
      "s1 leads again, in term 3. s2 answers its heartbeat with [reject], so s1 sends its old entry: [append x=1]. Now a majority has this entry of term 1, and this careless leader [commits x=1].",
    moves: oldEntryCopied,
    handler: "commit",
    question: {
      text: "s1 crashes, and s3 returns with 1:t2. Will s2, which has 1:t1, vote for it?",
      options: [
        { text: "Yes", reply: "The log of s3 ends in a later term, so it counts as more up to date.", isRight: true },
        { text: "No", reply: "s2 does not know that 1:t1 is committed. It only compares the last entries." },
      ],
    },
  },
  {
    id: "elected-without",
    part: "why",
    title: "A server without the entry wins",
    caption:
      "s1 [crashes], and s3 restarts. s2 has already voted in term 3, so s3 tries term 4: [vote for me? my log ends in 1:t2]. The log of s2 ends in 1:t1, which is older, so it answers [yes]. Now s3 leads without the committed x=1.",
    moves: [crashes("s1"), ...thirdAsks, loses("s3", "s1")],
    handler: "vote",
    verdict: "violated",
  },
  {
    id: "overwritten",
    part: "why",
    title: "A committed entry is overwritten",
    caption:
      "The new leader repairs the log of s2 as usual: [append x=5] replaces x=1, which s1 has already executed. So for an entry of an earlier term, a majority is not enough. This is figure 8 of the Raft paper.",
    moves: [arrives("s3", "s2"), arrives("s2", "s3"), arrives("s3", "s2"), arrives("s2", "s3")],
    handler: "append",
    verdict: "violated",
    story: "At index 1, s1 executed x=1 and s3 executes x=5.",
  },
];

const ownTerm: readonly LessonStep[] = [
  {
    id: "own-term",
    part: "fix",
    title: "A leader counts only entries of its own term",
    caption:
      "The real s1 does not commit x=1, although a majority has it. It waits until it [gets x=2], an entry of its own term. Once a majority has that entry, s1 commits it together with all earlier ones: it [commits x=1 x=2].",
    moves: [
      summary("as before: s1 and s2 have 1:t1, s3 has 1:t2", ...twoEntries, ...oldEntryCopied),
      ...keepsToItself("s1", "x=2", "s3"),
      arrives("s1", "s2"),
      arrives("s2", "s1"),
    ],
    handler: "commit",
  },
  {
    id: "refused",
    part: "fix",
    title: "Now the vote protects the entry",
    caption:
      "Again s1 [crashes], and s3 asks: [vote for me? my log ends in 1:t2]. But the log of s2 now ends in term 3, so it answers [no]. That is Raft's safety: no leader of a later term lacks a committed entry.",
    moves: [
      summary("s2 learns of the commit", fires("s1", "log.heartbeat"), ...alone("s1", "s2", "s3")),
      crashes("s1"),
      ...thirdAsks,
    ],
    handler: "vote",
    verdict: "holds",
    story: "x=1 is committed, and s3 can't be elected without it.",
  },
  {
    id: "in-practice",
    part: "fix",
    title: "The committed entries outlive their leader",
    caption:
      "s2 wins instead, and repairs s3 with [append x=1 x=2]. This is how etcd, the store behind Kubernetes, survives a crash. In practice, a new leader also appends an empty entry at once, so that older entries don't have to wait for a client.",
    moves: [
      summary(
        "s2 wins term 5, and goes back to index 1",
        ...wins("s2", "s3"),
        loses("s2", "s1"),
        ...[1, 2].flatMap(() => [arrives("s2", "s3"), arrives("s3", "s2")]),
      ),
      arrives("s2", "s3"),
      arrives("s3", "s2"),
    ],
    handler: "append",
    verdict: "holds",
    story: "All three servers have executed x=1 and then x=2.",
  },
];

const handler = (anchor: string, handles: Handler["handles"]): Handler => ({
  file: "src/course/textbook/consensus/raft/figure-2.ts",
  anchor,
  handles,
});

export const raftLogLesson: Omit<Lesson, "number"> = {
  id: "raft-log",
  title: "Raft's log",
  problem:
    "Raft's servers need consensus on every position of a replicated log, so that all execute the same commands in the same order. But leaders crash, and leave half-copied entries behind.",
  rule: "A leader commits an entry of its own term once a majority has it, and with it all earlier ones. A follower accepts entries only if the entry before them matches in index and term; otherwise the leader goes back, and replaces the conflicting entries. Voters refuse a log that is behind their own, so the leaders of later terms have every committed entry.",
  keywords: ["Raft log replication", "AppendEntries", "commit index", "log matching", "replicated log", "consensus"],
  scenario: figure2Scenario,
  parameters: { user: "writing-leader", commands: 2 },
  terms: [
    "consensus",
    "replicated log",
    "term",
    "committed",
    "AppendEntries",
    "commit index",
    "heartbeat",
    "partition",
    "log matching",
    "safety",
  ],
  property: {
    id: "StateMachineSafety",
    name: "All servers commit the same entry at each index",
    violated: "At index 2, s1 executed x=2 and the others executed x=3.",
    holds: "No two servers have executed different commands at one index.",
  },
  playground: raftLogPlayground,
  picture: raftLogPicture,
  ring: { face: clusterFace, strip: logStrip },
  handlers: {
    propose: handler(
      "propose(s, io, command) {",
      ({ kind, name }) => (kind === "timer" || kind === "call") && name === "propose",
    ),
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
      picture: raftCommitPicture,
      steps: [
        {
          part: "break",
          title: "A follower only checks the length of its log",
          caption:
            "The same append is on its way to s1, here with the commit index that it carries: [append x=5 after 2:t2, commit 2]. Now a follower does not compare the previous entry's term: any entry at index 2 is good enough, so s1 will accept.",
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
            "s1 obeys the “commit 2” in [append x=5 after 2:t2, commit 2], and [commits x=2] where the others have executed x=3. It answers [ok up to 3], so the leader will never repair this log.",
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
            "With the check, s1 answers [reject], is repaired, and [commits x=3]. A follower accepts an entry only after the entry that comes before it in the leader's log. So two logs that share an entry are equal up to that entry. This is called log matching.",
          moves: [...conflict, ...thirdAppend, ...repair],
          handler: "append",
          verdict: "holds",
        },
      ],
    },
    { action: "Next: can an outdated server win?", steps: [outdated] },
    {
      action: "Break it again: commit an old entry",
      scenario: withClients,
      bug: "counts-earlier-terms",
      condition: "any entry on a majority is committed",
      property: completeness,
      steps: figure8,
    },
    { action: "Fix it: count only your own term", scenario: withClients, steps: ownTerm },
  ],
};
