import {
  allArrive,
  arrives,
  calls,
  crashes,
  fires,
  isArrivalOf,
  type Lesson,
  type LessonProperty,
  type LessonRun,
  loses,
  summary,
  together,
} from "../../../../tools/lesson-engine/index.ts";
import { paxosPicture } from "../paxos/paxos.picture.ts";
import { paxosScenario } from "../paxos/paxos.scenario.ts";
import { A, B, withSeparateRoles } from "../paxos/separate-roles.setup.ts";
import { votingPicture } from "./consensus.picture.ts";
import { consensusPlayground } from "./consensus.playground.ts";
import { votingScenario } from "./voting.setup.ts";

const agreement: LessonProperty = {
  id: "C4",
  name: "Agreement: no two servers decide differently",
  violated: "One server has decided cat, and another dog.",
  holds: "All decisions are the same.",
};
const termination: LessonProperty = {
  id: "C1",
  name: "Termination: every running proposer decides",
  violated: "A running server has proposed, but will never decide.",
  holds: "Every running server that proposed has decided.",
};

const needing = (quorum: number, n: number) => ({ parameters: { n, quorum }, picture: votingPicture(quorum) });
const rivals = (other: string) => together(calls("s1", "propose", "cat"), calls(other, "propose", "dog"));

const unanimous: LessonRun = {
  ...needing(3, 3),
  steps: [
    {
      part: "watch",
      title: "Servers propose values, and must decide on one",
      caption:
        "This problem is called consensus. The value could be a leader's name or the next command; here s1 [proposes cat]. We try a simple protocol: each server votes for the first value that it sees, and tells the others: [vote cat].",
      moves: [calls("s1", "propose", "cat"), allArrive()],
      handler: "vote",
    },
    {
      part: "watch",
      title: "A solution must have three properties",
      caption:
        "With all three votes, each server [decides cat]. A decision is final. Agreement: no two servers decide differently. Validity: the decided value was proposed, so “always decide dog” won't do. Termination: every server that does not crash decides in the end.",
      moves: [allArrive()],
      handler: "vote",
      verdict: "holds",
    },
  ],
};

const withCrash = [crashes("s3"), calls("s1", "propose", "cat"), allArrive()];

const blocked: LessonRun = {
  ...needing(3, 3),
  action: "Break it: one server crashes",
  condition: "all 3 votes needed",
  property: termination,
  steps: [
    {
      part: "break",
      title: "One server crashes before it votes",
      caption:
        "This time s3 [crashes]. As before, s1 [proposes cat], and s2 answers [vote cat]. The servers still wait for all three votes.",
      moves: withCrash,
      handler: "vote",
      question: {
        text: "Which property does this run break?",
        options: [
          { text: "Agreement", reply: "That would take two different decisions." },
          { text: "Validity", reply: "That would take a decision for a value that was never proposed." },
          { text: "Termination", reply: "The third vote never comes, so no server decides.", isRight: true },
        ],
      },
    },
    {
      part: "why",
      title: "Waiting for all servers is safe, but not live",
      caption:
        "With the last [vote cat], s1 and s2 have two votes each, and wait forever. Termination is a liveness property: something good must eventually happen. Agreement and validity are safety properties: something bad must never happen. Doing nothing is always safe.",
      moves: [allArrive()],
      handler: "vote",
      verdict: "violated",
    },
  ],
};

const impatient: LessonRun = {
  ...needing(2, 3),
  action: "Fix it: wait for two votes",
  property: termination,
  steps: [
    {
      part: "fix",
      title: "To survive a crash, wait for fewer votes",
      caption:
        "Again s3 [crashes], but now two equal votes are enough, and each running server [decides cat]. The votes needed are called a quorum. If f of n servers may crash, a quorum can be at most n − f.",
      moves: [...withCrash, allArrive()],
      handler: "vote",
      verdict: "holds",
    },
  ],
};

const halves: LessonRun = {
  ...needing(2, 4),
  action: "Break it: two votes among four servers",
  condition: "2 of 4 votes needed",
  steps: [
    {
      part: "break",
      title: "Four servers try to survive two crashes",
      caption:
        "Four servers with a quorum of two could decide even after two crashes. But in this run no server crashes. Instead, s1 [proposes cat] while s4 [proposes dog], and the messages between the left and the right pair are slow.",
      moves: [rivals("s4")],
      handler: "propose",
      question: {
        text: "s2 sees cat first, and s3 sees dog first. What happens?",
        options: [
          {
            text: "Both wait for the slow votes",
            reply: "They can't tell slow from crashed, and two votes are enough.",
          },
          { text: "They decide differently", reply: "Each has two equal votes, its own included.", isRight: true },
        ],
      },
    },
    {
      part: "why",
      title: "Quorums that don't overlap can disagree",
      caption:
        "The left pair [decides cat], and the right pair [decides dog]. Each pair sees exactly what it would see if the other pair had crashed. The slow votes will still arrive, but too late: a safety violation can't be undone.",
      moves: [together(arrives("s1", "s2"), arrives("s4", "s3")), together(arrives("s2", "s1"), arrives("s3", "s4"))],
      handler: "vote",
      verdict: "violated",
    },
  ],
};

const majority: LessonRun = {
  ...needing(2, 3),
  action: "Fix it: require a majority",
  steps: [
    {
      part: "fix",
      title: "Any two majorities share a server",
      caption:
        "Make the quorum a majority, such as 2 of 3. Both values now need s2, which votes only once: [vote cat]. So every server [decides cat]. After f crashes a majority must remain, so you need 2f + 1 servers.",
      moves: [rivals("s3"), arrives("s1", "s2"), allArrive()],
      handler: "vote",
      verdict: "holds",
      question: {
        text: "You add a fourth server, and keep majorities. How many crashes can you survive now?",
        options: [
          { text: "Still one", reply: "A majority of four is three. Two crashes need five servers.", isRight: true },
          { text: "Two", reply: "The two survivors would be only half, and two halves can disagree." },
        ],
      },
    },
  ],
};

const split: LessonRun = {
  ...needing(2, 3),
  action: "Break it: two proposals and a crash",
  condition: "2 of 3 votes needed",
  property: termination,
  steps: [
    {
      part: "break",
      title: "The server that would break the tie crashes",
      caption:
        "Majorities make our protocol safe. Is it also live? Again s1 [proposes cat] and s3 [proposes dog]. Then s2 [crashes].",
      moves: [rivals("s3"), crashes("s2")],
      handler: "propose",
      question: {
        text: "The votes will be 1 to 1. May s1 simply change its vote to dog?",
        options: [
          { text: "Yes", reply: "For all s1 knows, s2 is only slow, and has already used s1's vote to decide cat." },
          { text: "No", reply: "s1 can't rule out that s2 has already decided cat with s1's vote.", isRight: true },
        ],
      },
    },
    {
      part: "why",
      title: "One round of votes can get stuck",
      caption:
        "s1 receives [vote dog], and s3 receives [vote cat]. Neither value can reach two votes, although a majority is running. The servers need a way to vote again, without overturning a decision that may already exist.",
      moves: [allArrive()],
      handler: "vote",
      verdict: "violated",
    },
  ],
};

const [first, third] = ["acceptor 1", "acceptor 3"];
const starts = (proposer: string, value: string) => [
  calls(proposer, "propose", value),
  fires(proposer, "proposer.retry"),
];

const paxos: LessonRun = {
  action: "Fix it: vote in numbered rounds",
  scenario: withSeparateRoles(paxosScenario),
  picture: {
    ...paxosPicture,
    legend: "The three voters are called acceptors here. “dog in 2” is a vote for dog in round 2.",
  },
  property: { id: "OneChosen", name: "At most one value gets a majority" },
  steps: [
    {
      part: "fix",
      title: "Paxos votes again, but first asks about earlier votes",
      caption:
        "Here is the same tie in Paxos, the next lesson. A starts round 3, and asks for the earlier votes: [prepare(3)]. It adopts the latest one, sends [accept(3, dog)] and [decides dog]. Numbered rounds and majorities are also the core of Raft.",
      moves: [
        summary(
          "one vote for cat, one for dog, and a crash",
          ...starts(A, "cat"),
          allArrive(),
          allArrive(),
          arrives(A, first),
          loses(A, "acceptor 2"),
          loses(A, third),
          ...starts(B, "dog"),
          loses(B, first),
          allArrive(),
          allArrive(),
          loses(B, first),
          loses(B, "acceptor 2"),
          allArrive(),
          allArrive(),
          crashes("acceptor 2"),
        ),
        fires(A, "proposer.retry"),
        allArrive(),
        allArrive(),
        allArrive(),
        allArrive(),
      ],
      handler: "adopt",
      verdict: "holds",
      story: "The tie is broken, and only dog has ever had a majority.",
    },
  ],
};

const file = "src/course/textbook/consensus/voting/one-shot-voting.ts";
const anchor = "const voteAndCount =";

export const consensusLesson: Omit<Lesson, "number"> = {
  id: "consensus",
  title: "What consensus is",
  problem:
    "Several servers must make one decision together, although some may crash and messages may be slow. What exactly must they guarantee, and why is a simple vote not enough?",
  rule: "Consensus requires agreement and validity (safety), and termination (liveness). If delays have no known bound, a server can wait for only n − f votes, and any two such groups must overlap. So surviving f crashes takes 2f + 1 servers. Majorities keep one round of votes safe, but a tie can block it: Paxos and Raft therefore vote in numbered rounds.",
  keywords: [
    "making decisions",
    "consensus problem",
    "2f + 1",
    "safety and liveness",
    "agreement validity termination",
  ],
  terms: ["consensus", "agreement", "validity", "termination", "safety", "liveness", "quorum", "majority"],
  scenario: votingScenario,
  property: agreement,
  handlers: {
    propose: { file, anchor, handles: ({ kind }) => kind === "call" },
    vote: { file, anchor, handles: ({ kind }) => kind === "deliver" },
    adopt: {
      file: "src/course/textbook/consensus/paxos/proposer.ts",
      anchor: "deliver(s, io, acceptor, m) {",
      handles: isArrivalOf({ kind: "promise" }),
    },
  },
  runs: [unanimous, blocked, impatient, halves, majority, split, paxos],
  playground: consensusPlayground,
};
