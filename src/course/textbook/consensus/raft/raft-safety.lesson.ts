import {
  allArrive,
  arrives,
  byStudent,
  calls,
  crashes,
  drains,
  fires,
  heals,
  type Lesson,
  type LessonProperty,
  type LessonStep,
  loses,
  type Move,
  starts,
  summary,
} from "../../../../tools/lesson-engine/index.ts";
import { withTask } from "../../with-task.lesson.ts";
import { clusterScenario } from "./cluster.playground.ts";
import {
  announcement,
  append,
  cutOff,
  exchange,
  majority,
  proposal,
  secondTerm,
  threeServers,
  wins,
} from "./diverging-logs.lesson.ts";
import { raftSafetyPlayground } from "./raft-log.playground.ts";

const divergence = [proposal, majority, announcement, cutOff].flat();

const committed: LessonStep = {
  id: "committed",
  part: "watch",
  title: "A committed entry is on a majority, but not everywhere",
  caption:
    "The old leader s1 is cut off, with an entry that only it has. The new leader s2 [gets x=3] for the same index. It copies the entry to s3, [commits x=3], and tells its client. From now on, x=3 must never be lost.",
  moves: [summary("s1 is cut off, and s2 wins term 2", ...divergence, secondTerm[0]!), ...secondTerm.slice(1)],
  handler: "commit",
  question: {
    text: "A leader never takes entries from a follower. Who may safely lead next?",
    options: [
      { text: "Only s2", reply: "s3 does not know that x=3 is committed, but it has the entry." },
      { text: "s2 or s3", reply: "Both have x=3. s1 would overwrite it.", isRight: true },
      { text: "Any server", reply: "s1 would make the other logs equal to its own." },
    ],
  },
};

const outdatedReturns = summary(
  "s1 restarts; only s1 has 2:t1",
  ...divergence,
  ...secondTerm,
  ...[crashes("s1"), starts("s1"), heals(), fires("s1", "log.election"), drains()],
);
const outdatedAsks = (text: string): Move =>
  byStudent(fires("s1", "log.election"), {
    text,
    hint: "A server becomes a candidate when its election timer runs out.",
    replies: { "time out": "This server has x=3, so it would be a safe leader." },
  });

const anyLog: readonly LessonStep[] = [
  {
    id: "any-log",
    part: "break",
    title: "What if voters ignore the logs?",
    caption:
      "s1 has restarted, and the partition has ended. s1 has lost one election, since the others had already voted in term 2. Now s1 tries term 3: [vote for me? my log ends in 2:t1]. These voters check only that they have not yet voted in this term.",
    moves: [outdatedReturns, outdatedAsks("Start an election that puts the committed x=3 in danger.")],
    handler: "timeout",
  },
  {
    id: "wins-without",
    part: "why",
    title: "A leader lacks a committed entry",
    caption:
      "Neither s2 nor s3 has voted in term 3. So both answer [yes], and s1 leads. When it repairs their logs, its own x=2 will replace x=3, although a client was told that x=3 is done.",
    moves: [
      byStudent(allArrive(), { text: "Let s1 get both votes.", hint: "The voters must get its requests." }),
      allArrive(),
    ],
    handler: "vote",
    verdict: "violated",
  },
];

const outdated: LessonStep = {
  id: "outdated",
  part: "fix",
  title: "A server that lacks a committed entry loses the election",
  caption:
    "Back to the moment when s1 returns. Again it asks: [vote for me? my log ends in 2:t1]. Its log is as long as the others', but ends in an earlier term, so both answer [no]. A voter refuses a log that is behind its own: this is the election restriction. The committed x=3 is on a majority, so every candidate needs the vote of a server that has it.",
  moves: [outdatedReturns, outdatedAsks("Now voters compare logs. Try the same again."), allArrive(), allArrive()],
  handler: "vote",
  goal: "outdated-leader",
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
  loses(leader, others),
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
      "Is a majority always enough to commit? In this new run, s1 [gets x=1] and puts it at index 1. Then s3 wins term 2, [gets x=5], and puts that at index 1. Its messages are lost too, and it [crashes].",
    moves: withTask(twoEntries, 2, {
      text: "Keep x=1 in the log of s1 alone.",
      hint: "Two messages with x=1 are already on their way, and both must get lost.",
      replies: { deliver: "Then a majority would have x=1, and s1 would commit it." },
    }),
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
      "The client of x=1 has its answer. Now s1 [crashes], and s3 restarts. Its first election fails, since s2 has already voted in term 3. Then s3 tries term 4: [vote for me? my log ends in 1:t2]. The log of s2 ends in 1:t1, which is older, so it answers [yes]. Now s3 leads without the committed x=1.",
    moves: [
      byStudent(crashes("s1"), {
        text: "Only one server knows that x=1 is committed. Take it out.",
        hint: "A filled box is an entry that the server knows to be committed.",
        replies: {
          "crash s2": "s2 has x=1, but has not heard of the commit.",
          "cut off s1": "That is the right server, and it would work too. Now crash it.",
        },
      }),
      ...withTask(thirdAsks, 1, {
        text: "Get a leader that lacks x=1.",
        hint: "A server becomes a candidate when its election timer runs out.",
        replies: { "time out": "s2 has x=1." },
      }),
      loses("s3", "s1"),
    ],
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
    goal: "figure-8",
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
      ...withTask(keepsToItself("s1", "x=2", "s3"), 0, {
        text: "x=1 is on a majority, but is not committed. Help the leader.",
        at: "s1",
        button: "Send x=2",
        hint: "It needs an entry of its own term.",
      }),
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

export const raftSafetyLesson: Omit<Lesson, "number"> = {
  id: "raft-safety",
  title: "Raft's safety",
  problem:
    "A Raft leader overwrites whatever differs from its own log. What keeps a new leader from erasing a committed entry?",
  rule: "Voters refuse a log that is behind their own, and a leader counts copies only for entries of its own term. Together, these rules ensure that the leaders of later terms have every committed entry.",
  keywords: [
    "election restriction",
    "leader completeness",
    "figure 8",
    "up-to-date log",
    "entries from previous terms",
  ],
  terms: ["term", "committed", "safety"],
  ...threeServers,
  property: {
    id: "StateMachineSafety",
    name: "All servers commit the same entry at each index",
    holds: "No two servers have executed different commands at one index.",
  },
  playground: raftSafetyPlayground,
  runs: [
    { steps: [committed] },
    {
      action: "Break it: vote for any log",
      bug: "votes-for-shorter-log",
      condition: "voters don't compare logs",
      property: { ...completeness, violated: "s2 has executed x=3, and now s1 leads without it." },
      steps: anyLog,
    },
    { action: "Fix it: compare the logs", steps: [outdated] },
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
