import { type Edit, hashText } from "../../../../model/index.ts";
import {
  allArrive,
  arrives,
  at,
  crashes,
  fires,
  type Handler,
  isArrivalOf,
  type Lesson,
  type LessonStep,
  loses,
  type Move,
  starts,
  together,
} from "../../../../tools/lesson-engine/index.ts";
import { figure2Scenario } from "./figure-2.scenario.ts";
import type { Figure2Message } from "./figure-2-types.ts";
import { electionFace, raftElectionPicture, raftVotesPicture } from "./raft-election.picture.ts";
import { raftElectionPlayground } from "./raft-election.playground.ts";

const shortestMs = 60;

/**
 * Fixes the sequence of random timeouts that each server draws. The simulator draws a timeout as one of 1024 steps
 * within its range.
 */
const timeouts = (...servers: readonly (readonly number[])[]): readonly Edit[] =>
  servers.flatMap((drawn, node) =>
    drawn.map((ms, count) => ({
      name: "timer",
      which: hashText(17, "log/election") ^ node,
      count,
      value: Math.floor((1024 * (ms - shortestMs)) / shortestMs),
    })),
  );

const timeOut = (...servers: readonly string[]): Move => together(...servers.map((one) => fires(one, "log.election")));
const requests = allArrive({ message: { kind: "RequestVote" } });
const votes = allArrive({ message: { kind: "RequestVoteReply" } });
const heartbeats = [allArrive({ message: { kind: "AppendEntries" } }), allArrive()];

const heartbeatAt = (ms: number): readonly Move[] => [at(ms, heartbeats[0]!), heartbeats[1]!];

const watch: readonly LessonStep[] = [
  {
    part: "watch",
    title: "Silence is the only sign that a leader is missing",
    caption:
      "A server can't see whether a leader exists. So each one [starts] as a follower, and [waits] to hear from a leader. How long it waits is its election timeout, a random time between 60 and 120 ms. Watch the three timers run down.",
    moves: [at(40)],
    handler: "timer",
  },
  {
    part: "watch",
    title: "The first to time out starts a new term",
    caption:
      "s2 [times out] first, and becomes a candidate. Each election has a number, its term. s2 starts term 1, votes for itself, and sends the others a RequestVote message: [vote for me in term 1?]",
    moves: [timeOut("s2")],
    handler: "start",
  },
  {
    part: "watch",
    title: "A majority of votes makes a leader",
    caption:
      "s1 and s3 have not voted in term 1, so they answer [yes]. Two votes of three are a majority, so s2 [wins term 1]. The new leader announces itself with a [heartbeat], an empty message that says “I am alive”.",
    moves: [at(78, requests), at(86, votes), ...heartbeatAt(94)],
    handler: "count",
  },
  {
    id: "heartbeats",
    part: "watch",
    title: "Heartbeats keep the followers waiting",
    caption:
      "Watch the timers. They drain while a follower hears nothing, and each [heartbeat] refills them with a new random time. The leader sends one every 25 ms, far more often than any timer runs out, so no election starts.",
    moves: [111, 136, 161].flatMap((ms) => [at(ms, fires("s2", "log.heartbeat")), ...heartbeatAt(ms + 8)]),
    handler: "timer",
  },
  {
    part: "watch",
    title: "Without heartbeats, the timers run out",
    caption:
      "The leader [crashes], so the heartbeats stop. By bad luck, s1 and s3 have drawn the same timeout. Each [times out], votes for itself in term 2, starts a new timer, and asks: [vote for me in term 2?]",
    moves: [crashes("s2"), timeOut("s1", "s3"), loses("s1", "s2"), loses("s3", "s2")],
    handler: "start",
    question: {
      text: "A server has one vote in each term. Who wins term 2?",
      options: [
        { text: "The one that asks first", reply: "Its rival has already voted, for itself." },
        { text: "Both", reply: "Each has one vote, and a majority of three is two." },
        { text: "Neither", reply: "Both votes are spent, and s2 is down.", isRight: true },
      ],
    },
  },
  {
    part: "watch",
    title: "A split vote leaves a term without a leader",
    caption:
      "Both candidates have already voted in term 2, so both answer [no]. This is a split vote: neither has a majority, and term 2 gets no leader. They wait for their new timers, which this time differ.",
    moves: [requests, votes],
    handler: "vote",
    question: {
      text: "Look at the timers. Who will lead term 3?",
      options: [
        { text: "s1", reply: "Its request arrives long before the timer of s3 runs out.", isRight: true },
        { text: "s3", reply: "Its timer has longer to run, so s1 asks first." },
        { text: "Neither, again", reply: "In a new term, s3 has a new vote." },
      ],
    },
  },
  {
    part: "watch",
    title: "Random timeouts break the tie",
    caption:
      "s1 [times out] alone, and asks: [vote for me in term 3?] A server that sees a higher term adopts it, becomes a follower, and may vote again. So s3 answers [yes], and s1 [wins term 3]. Raft needs timing only for liveness: to elect a leader at all.",
    moves: [timeOut("s1"), loses("s1", "s2"), requests, votes, loses("s1", "s2"), ...heartbeats],
    handler: "receive",
    verdict: "holds",
  },
  {
    id: "returns",
    part: "watch",
    title: "The old leader returns as a follower",
    caption:
      "s2 [restarts], and reads term 1 from its disk. It has missed two elections. But every message carries its sender's term, so the next [heartbeat] is enough: s2 adopts term 3, and follows s1.",
    moves: [starts("s2"), fires("s1", "log.heartbeat"), ...heartbeats],
    handler: "receive",
  },
];

const rivals = (...ofVoter: readonly number[]): readonly Edit[] => timeouts([70, 95], ofVoter, [70, 115]);
const firstRequest = [timeOut("s1", "s3"), loses("s1", "s3"), loses("s3", "s1"), arrives("s1", "s2")];
const secondRequest = [arrives("s3", "s2"), votes];

const handler = (anchor: string, handles: Handler["handles"]): Handler => ({
  file: "src/course/textbook/consensus/raft/figure-2.ts",
  anchor,
  handles,
});
const receives = (kind: Figure2Message<string>["kind"]): Handler["handles"] => isArrivalOf({ kind });

export const raftElectionLesson: Omit<Lesson, "number"> = {
  id: "raft-election",
  title: "Raft's election",
  problem:
    "Raft reaches consensus by letting one server, the leader, order all commands. If the leader crashes, how do the others elect exactly one new leader?",
  rule: "A server whose timer runs out starts a new term and asks for votes. Each server votes once per term, even across restarts, and a leader needs a majority, so a term has at most one leader. Random timeouts make split votes rare. (A voter also refuses a candidate whose log is behind: see Raft's log.)",
  keywords: ["Raft leader election", "term", "RequestVote", "split vote", "randomized election timeout", "heartbeat"],
  scenario: figure2Scenario,
  parameters: { user: "leader", commands: 0 },
  terms: [
    "consensus",
    "leader",
    "follower",
    "candidate",
    "term",
    "election timeout",
    "RequestVote",
    "majority",
    "heartbeat",
    "split vote",
    "safety",
    "liveness",
  ],
  property: {
    id: "ElectionSafety",
    name: "At most one leader per term",
    violated: "Two servers have won the same term.",
    holds: "No term has had two leaders.",
  },
  playground: raftElectionPlayground,
  picture: raftElectionPicture,
  ring: { face: electionFace, timer: "log.election" },
  handlers: {
    timer: handler("const awaitLeader = ", (event) => event.kind === "boot" || receives("AppendEntries")(event)),
    start: handler("const startElection = ", ({ kind, name }) => kind === "timer" && name === "election"),
    vote: handler('case "RequestVote": {', receives("RequestVote")),
    count: handler('case "RequestVoteReply": {', receives("RequestVoteReply")),
    receive: handler("deliver(s, io, from, m) {", ({ kind }) => kind === "deliver"),
  },
  runs: [
    {
      decisions: timeouts([100, 110, 105, 75, 115, 90, 70], [70, 105], [115, 85, 70, 110, 80, 90, 115, 100, 95, 110]),
      steps: watch,
    },
    {
      action: "Break it: vote for every candidate",
      bug: "votes-twice",
      decisions: rivals(110, 80, 100),
      picture: raftVotesPicture,
      steps: [
        {
          part: "break",
          title: "A server forgets the rule of one vote",
          caption:
            "In this new run, a server votes for every candidate that asks. s1 and s3 both time out, and their requests to each other are lost. s2 says [yes] to s1, while the request of s3 is still on its way.",
          moves: firstRequest,
          handler: "vote",
        },
        {
          part: "why",
          title: "Two votes from one server make two leaders",
          caption:
            "s2 says [yes] to s3 too. Each candidate counts two votes, and [wins term 1]. The two majorities share s2, and both leaders could now order different commands.",
          moves: secondRequest,
          handler: "count",
          verdict: "violated",
        },
      ],
    },
    {
      action: "Fix it: one vote per term",
      decisions: rivals(110, 80),
      picture: raftVotesPicture,
      steps: [
        {
          part: "fix",
          title: "One vote per term allows only one leader",
          caption:
            "s2 says [yes] to s1, and so [no] to s3. Only s1 [wins term 1]. Any two majorities share a server, and that server votes only once. This is safety, and it needs no timer. The server stores its vote on disk, so that a crash can't erase it.",
          moves: [...firstRequest, ...secondRequest],
          handler: "vote",
          verdict: "holds",
        },
        {
          id: "in-practice",
          part: "fix",
          title: "In practice, an election is over in a moment",
          caption:
            "The winner's [heartbeat] turns s3 back into a follower. The Raft paper suggests timeouts of 150 to 300 ms. That is much longer than a message takes, so the first candidate usually wins before a rival times out. etcd and Consul elect their leaders with Raft.",
          moves: heartbeats,
          handler: "timer",
          verdict: "holds",
        },
      ],
    },
  ],
};
