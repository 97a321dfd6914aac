import {
  allArrive,
  arrives,
  calls,
  crashes,
  fires,
  type Handler,
  isArrivalOf,
  type Lesson,
  type LessonProperty,
  type LessonStep,
  loses,
  type Move,
  starts,
  summary,
  together,
} from "../../../tools/lesson-engine/index.ts";
import type { CommitFrame, CommitVote } from "./transaction.ts";
import { twoPhaseCommitPicture } from "./two-phase-commit.picture.ts";
import { twoPhaseCommitPlayground } from "./two-phase-commit.playground.ts";
import { cooperativeTerminationScenario, twoPhaseCommitScenario } from "./two-phase-commit.scenario.ts";

const [coordinator, A, B] = ["coordinator", "participant 1", "participant 2"];
const parameters = { transactions: 1, nonBlocking: true };
const nonBlocking: LessonProperty = {
  id: "NBAC1",
  name: "Every bank that is up learns the outcome",
  pending: "A running bank is still waiting for the outcome.",
  holds: "Every running bank knows the outcome.",
};

const prepare = (voteOfB: CommitVote): readonly Move[] => [
  together(calls(A, "vote", 1, "yes"), calls(B, "vote", 1, voteOfB)),
  calls(coordinator, "commit", 1),
  allArrive(),
];
const bothVoteYes = summary("as before: both banks vote yes", ...prepare("yes"));
const onlyAKnows = [
  allArrive(),
  loses(coordinator, B),
  arrives(coordinator, A),
  crashes(coordinator),
  loses(A, coordinator),
];
const timesOut = (bank: string): Move => fires(bank, "each[1].doubt");
const asksCoordinator = (bank: string): readonly Move[] => [timesOut(bank), loses(bank, coordinator)];
const asksBank = (bank: string, other: string): readonly Move[] => [
  ...asksCoordinator(bank),
  timesOut(bank),
  arrives(bank, other),
  arrives(other, bank),
];
const crashAsBefore = summary("as before: only A learns of the commit", bothVoteYes, ...onlyAKnows);

const commit: readonly LessonStep[] = [
  {
    part: "watch",
    title: "Phase 1: every participant votes",
    caption:
      "The transaction [transfer $100] has two participants, the banks, and each locks its account. The coordinator sends [prepare] to ask if they can commit. Each saves its vote on disk and answers [yes]. It is now in doubt: it does not know the outcome.",
    moves: prepare("yes"),
    handler: "vote",
  },
  {
    part: "watch",
    title: "Phase 2: if all vote yes, all commit",
    caption:
      "With both votes, the coordinator [decides commit]. It saves that on disk, and only then sends [commit]. Each bank [commits] and releases its locks, and the balances change. This is atomic commit: the transfer happens at both banks or at neither.",
    moves: [allArrive(), allArrive(), allArrive()],
    handler: "count",
    verdict: "holds",
    question: {
      text: "Suppose that bank A votes yes, but bank B votes no. What should bank A do in the end?",
      options: [
        { text: "Commit, as it voted yes", reply: "Then $100 would leave bank A and arrive nowhere." },
        { text: "Abort", reply: "The transfer must happen at both banks or at neither.", isRight: true },
      ],
    },
  },
];

const abort: LessonStep = {
  part: "watch",
  title: "A single no aborts the transfer everywhere",
  caption:
    "This time the account at bank B is closed, so B [aborts] and votes [no]. The coordinator [decides abort]. Bank A undoes its part, although it voted [yes].",
  moves: [...prepare("no"), allArrive(), allArrive()],
  handler: "receive",
  verdict: "holds",
};

const crash: LessonStep = {
  part: "break",
  title: "The coordinator crashes in phase 2",
  caption:
    "The coordinator [decides commit], and bank A [commits]. But the message to bank B is lost, and the coordinator [crashes] before it can resend it. Bank B stays in doubt.",
  moves: [bothVoteYes, ...onlyAKnows],
  handler: "count",
  question: {
    text: "Bank B cannot see what we see. What can it safely do after a timeout?",
    options: [
      { text: "Abort", reply: "Bank A may have committed, and here it has." },
      { text: "Commit", reply: "For all B knows, bank A voted no and has aborted." },
      { text: "Only ask and wait", reply: "Both outcomes fit everything that B has seen.", isRight: true },
    ],
  },
};

const blocked: LessonStep = {
  part: "why",
  title: "A participant in doubt is blocked",
  caption:
    "Bank B keeps asking, but the coordinator is down, so each [lost outcome?] goes unanswered. With its yes, B gave up the right to decide alone. Its account stays locked until the coordinator is back. This is called blocking.",
  moves: [...asksCoordinator(B), ...asksCoordinator(B)],
  handler: "doubt",
  property: nonBlocking,
  verdict: "pending",
};

const guess: LessonStep = {
  part: "why",
  title: "Giving up would lose the money",
  caption:
    "Suppose that bank B stops waiting after a timeout, and [aborts]. That contradicts the coordinator, which [decides commit]. Bank A [commits] as told, so $100 leave A and never reach B. Blocking is the price of preventing this.",
  moves: [bothVoteYes, ...onlyAKnows, timesOut(B)],
  handler: "doubt",
  story: "Bank A paid $100 that bank B never received.",
  verdict: "violated",
};

const askOthers: LessonStep = {
  part: "fix",
  title: "It helps to ask the other participants",
  caption:
    "The coordinator does not answer, so bank B sends [outcome?] to bank A. A answers [commit], and B [commits] without the coordinator. This is called cooperative termination.",
  moves: [crashAsBefore, ...asksBank(B, A)],
  handler: "receiveAtBank",
  property: nonBlocking,
  verdict: "holds",
};

const recovery: readonly LessonStep[] = [
  {
    part: "fix",
    title: "If all are in doubt, asking does not help",
    caption:
      "This time both commit messages are lost, and the coordinator [crashes] before it can resend them. B asks A, but A can only answer [don't know]. Both stay blocked: two-phase commit cannot avoid this case.",
    moves: [
      bothVoteYes,
      allArrive(),
      loses(coordinator, A),
      loses(coordinator, B),
      crashes(coordinator),
      ...asksBank(B, A),
    ],
    handler: "receiveAtBank",
    property: nonBlocking,
    verdict: "pending",
  },
  {
    part: "fix",
    title: "The decision on disk ends the wait",
    caption:
      "The coordinator [restarts], finds its decision on disk, and sends [commit] again. Each bank [commits]. To avoid waiting for one machine, databases such as Spanner replicate the coordinator with a consensus algorithm.",
    moves: [starts(coordinator), allArrive(), allArrive()],
    handler: "restart",
    property: {
      id: "AC4",
      name: "Once all are up, every bank learns the outcome",
      holds: "Both banks have committed, and released their locks.",
    },
    verdict: "holds",
  },
];

const handler = (role: string, anchor: string, handles: Handler["handles"]): Handler => ({
  file: `src/course/textbook/commit/two-phase-${role}.ts`,
  anchor,
  handles,
});
const receives = (kind: CommitFrame["kind"]): Handler["handles"] => isArrivalOf({ kind });

const cooperative = { scenario: cooperativeTerminationScenario, parameters };

export const twoPhaseCommitLesson: Omit<Lesson, "number"> = {
  id: "two-phase-commit",
  title: "Two-phase commit",
  problem:
    "A transfer takes $100 from an account at one bank, and adds it to an account at another. Either both changes must happen or neither, even if a bank refuses or a machine crashes.",
  rule: "In two-phase commit, the coordinator collects votes, commits only if all are yes, and saves a commit on disk before it announces it. A participant that has voted yes may not decide alone. If it can reach no process that knows the outcome, it blocks and keeps its locks.",
  keywords: ["2PC", "atomic commit", "distributed transaction", "coordinator crash", "blocking", "in doubt"],
  scenario: twoPhaseCommitScenario,
  parameters,
  terms: ["two-phase commit", "atomic commit", "coordinator", "participant", "in doubt", "blocking", "transaction"],
  property: {
    id: "AC1",
    name: "All reach the same outcome",
    violated: "One process decided to commit, and another to abort.",
    holds: "The transfer happened at both banks or at neither.",
  },
  playground: twoPhaseCommitPlayground,
  picture: twoPhaseCommitPicture,
  handlers: {
    vote: handler("participant", "const promise = ", receives("prepare")),
    count: handler("coordinator", "const count = ", receives("vote")),
    receive: handler("coordinator", "deliver(s, io, from, frame) {", receives("vote")),
    receiveAtBank: handler("participant", "deliver(s, io, from, frame) {", receives("ask")),
    doubt: handler("participant", "doubt(s, io) {", ({ kind, name }) => kind === "timer" && name === "doubt"),
    restart: handler("coordinator", "start(s, io) {", ({ kind }) => kind === "recover"),
  },
  runs: [
    { steps: commit },
    { action: "Next: bank B votes no", steps: [abort] },
    { action: "Break it: crash the coordinator", condition: "with a crash", steps: [crash, blocked] },
    {
      action: "Next: what if B gives up?",
      bug: "aborts-after-yes",
      condition: "B aborts on a timeout",
      steps: [guess],
    },
    { ...cooperative, action: "Fix it: ask the other bank", steps: [askOthers] },
    { ...cooperative, action: "Next: neither bank knows", steps: recovery },
  ],
};
