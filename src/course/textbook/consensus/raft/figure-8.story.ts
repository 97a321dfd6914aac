import type { TellingRun } from "../../../../tools/simulator/index.ts";
import { losses } from "../../scene-steps.setup.ts";
import type { Figure2Message } from "./figure-2-types.ts";

type Message = Figure2Message<string>;
type Scene = TellingRun["scenes"][number];
type Steps = Scene["steps"];

const scene = (caption: string, ...steps: readonly Steps[]): Scene => ({ caption, steps: steps.flat() });

const servers = ["s1", "s2", "s3"] as const;

/** Syncs the writes of a process half a millisecond after its step. Only then are its messages sent. */
const writes = (ms: number, process: string): Steps => [{ ms: ms + 0.5, step: "sync", process }];

/** Syncs the initial log of every server. */
const hasBegun: Steps = servers.flatMap((server) => writes(0, server));

const timesOut = (ms: number, process: string): Steps => [
  { ms, step: "timer", process, timer: "log.election", args: [] },
  ...writes(ms, process),
];
const proposes = (ms: number, process: string): Steps => [
  { ms, step: "timer", process, timer: "propose", args: [] },
  ...writes(ms, process),
];
const receives = (ms: number, process: string, from: string, message: Message): Steps => [
  { ms, step: "receive", process, from, message },
];
/** Delivers a message that makes the process write to its disk, and then syncs the write. */
const stores = (ms: number, process: string, from: string, message: Message): Steps => [
  ...receives(ms, process, from, message),
  ...writes(ms, process),
];

const requestVote = (term: number, lastLogIndex = 0, lastLogTerm = 0): Message => ({
  kind: "RequestVote",
  term,
  lastLogIndex,
  lastLogTerm,
});
/** The entries are given by their terms. */
const appendEntries = (term: number, prevLogIndex: number, prevLogTerm: number, terms: readonly number[]): Message => ({
  kind: "AppendEntries",
  term,
  prevLogIndex,
  prevLogTerm,
  entries: terms.map((each) => ({ term: each, command: "x" })),
  leaderCommit: 0,
});
const appendReply = (term: number, success: boolean, matchIndex: number): Message => ({
  kind: "AppendEntriesReply",
  term,
  success,
  matchIndex,
});

/** Among three servers, a candidate is elected by its own vote and one more. */
const isElected = (ms: number, candidate: string, voter: string, request: Message): Steps => [
  ...timesOut(ms, candidate),
  ...stores(ms + 2, voter, candidate, request),
  ...receives(ms + 4, candidate, voter, { kind: "RequestVoteReply", term: request.term, voteGranted: true }),
];

/** Leaders propose by themselves, so the diagram shows the servers alone. */
const parameters = { user: "leader" } as const;
const rivalsOf = (server: string): readonly string[] => servers.filter((other) => other !== server);

/** Section 5.2 of the paper: three candidates, and none has a majority. */
export const splitVote: TellingRun = {
  name: "split-vote",
  title: "The split vote: a term without a leader",
  parameters,
  scenes: [
    scene(
      "All three election timeouts expire at nearly the same time. Each server becomes a candidate of term 1 and votes for itself.",
      hasBegun,
      ...servers.map((server, at) => timesOut(70 + at, server)),
    ),
    scene(
      "A server has one vote in a term, so each refuses the two others. No candidate has a majority: term 1 has no leader.",
      ...servers.flatMap((server) => rivalsOf(server).map((rival) => receives(74, server, rival, requestVote(1)))),
    ),
    scene(
      "The next timeouts are random again. s2 has the shortest, and wins term 2 before the others start an election.",
      isElected(140, "s2", "s1", requestVote(2)),
    ),
    scene("Its AppendEntries tells s3 that there is a leader.", stores(146, "s3", "s2", appendEntries(2, 0, 0, []))),
  ],
};

const cutOff = { kind: "partition", at: 76, until: 165, form: "full", left: [0], right: [1, 2] } as const;

/** Section 5.1: a leader that was cut off learns of its successor by the higher term. */
export const staleLeader: TellingRun = {
  name: "stale-leader",
  title: "The stale leader: two leaders at once, in different terms",
  decisions: losses(3, [0, 2, 0], [0, 1, 1], [0, 2, 1]),
  parameters,
  scenes: [
    scene(
      "s1 is elected for term 1. Its first heartbeats are lost, and then a partition cuts it off.",
      hasBegun,
      isElected(70, "s1", "s2", requestVote(1)),
      [{ ms: cutOff.at, step: "fault", fault: cutOff }],
    ),
    scene(
      "s2 receives nothing from the leader, starts an election, and wins term 2 with the vote of s3. Now there are two leaders.",
      isElected(140, "s2", "s3", requestVote(2)),
    ),
    scene("s1 appends a client's command. No other server receives it, so s1 never commits it.", proposes(150, "s1")),
    scene(
      "s2 appends a command too. s3 confirms it: that is a majority, and s2 commits it. Then the partition ends.",
      proposes(152, "s2"),
      stores(154, "s3", "s2", appendEntries(2, 0, 0, [2])),
      receives(156, "s2", "s3", appendReply(2, true, 1)),
    ),
    scene(
      "s2 sends a heartbeat. s1 sees the higher term and becomes a follower. Its own entry conflicts with the leader's, and is replaced.",
      [
        { ms: cutOff.until, step: "fault ends", fault: cutOff },
        { ms: 168, step: "timer", process: "s2", timer: "log.heartbeat", args: [] },
      ],
      stores(170, "s1", "s2", { ...appendEntries(2, 0, 0, [2]), leaderCommit: 1 } as Message),
    ),
  ],
};

/** Section 5.4.2, with three servers instead of five. */
export const figure8Story: TellingRun = {
  name: "figure-8",
  title: "Figure 8: an entry on a majority that is not committed",
  decisions: losses(3, [0, 1, 2], [0, 2, 2], [2, 0, 3], [2, 1, 2]),
  parameters: { ...parameters, terms: 4 },
  scenes: [
    scene(
      "s1 leads in term 1 and appends an entry. Both copies are lost.",
      hasBegun,
      isElected(70, "s1", "s2", requestVote(1)),
      stores(76, "s3", "s1", appendEntries(1, 0, 0, [])),
      proposes(80, "s1"),
    ),
    scene(
      "s3 leads in term 2, elected by s2, and appends another entry at the same index. Its copies are lost too.",
      isElected(140, "s3", "s2", requestVote(2)),
      proposes(150, "s3"),
    ),
    scene(
      "s1 learns of term 2, and is elected for term 3.",
      stores(160, "s1", "s3", requestVote(2)),
      isElected(230, "s1", "s2", requestVote(3, 1, 1)),
    ),
    scene(
      "s2 lacks the entry at index 1, so s1 sends it. Now a majority has it. Yet s1 does not commit it: it is an entry of term 1, and s1 leads in term 3.",
      receives(236, "s2", "s1", appendEntries(3, 1, 1, [])),
      receives(238, "s1", "s2", appendReply(3, false, 1)),
      stores(240, "s2", "s1", appendEntries(3, 0, 0, [1])),
      receives(242, "s1", "s2", appendReply(3, true, 1)),
    ),
    scene(
      "s3 refuses its vote to s1: its own last entry has the later term. For the same reason s2 elects s3 for term 4.",
      stores(250, "s3", "s1", requestVote(3, 1, 1)),
      isElected(320, "s3", "s2", requestVote(4, 1, 2)),
    ),
    scene(
      "s3 replaces the entry on s2. Had s1 committed it by counting replicas, it would be lost now: that is the known bug counts-earlier-terms.",
      receives(326, "s2", "s3", appendEntries(4, 1, 2, [])),
      receives(328, "s3", "s2", appendReply(4, false, 1)),
      stores(330, "s2", "s3", appendEntries(4, 0, 0, [2])),
    ),
  ],
};
