import {
  arrives,
  calls,
  fires,
  type Handler,
  isArrivalOf,
  type Lesson,
  type LessonStep,
  loses,
  type Move,
  summary,
  together,
} from "../../../lesson/index.ts";
import { paxosPicture } from "./paxos.picture.ts";
import { paxosScenario } from "./paxos.scenario.ts";

const [A, B] = ["p0", "p2"];

/** Acceptors count from 1. */
const asks = (proposer: string, kind: string, ...acceptors: readonly number[]): Move =>
  together(...acceptors.map((number) => arrives(proposer, `p${number - 1}`, { kind })));
const replies = (proposer: string, message: object, ...acceptors: readonly number[]): Move =>
  together(...acceptors.map((number) => arrives(`p${number - 1}`, proposer, message)));
const starts = (proposer: string, value: string): readonly Move[] => [
  calls(proposer, "propose", value),
  fires(proposer, "proposer.retry"),
];

const promise = { kind: "promise" };
const accepts = (proposer: string, ballot: number, value: string, ...acceptors: readonly number[]): readonly Move[] => [
  asks(proposer, "accept", ...acceptors),
  replies(proposer, { ballot, value }, ...acceptors),
];

const prepareA = [...starts(A, "cat"), asks(A, "prepare", 1, 2, 3)];
const promisesA = replies(A, promise, 1, 2, 3);
const acceptA = [loses(A, "p2"), ...accepts(A, 3, "cat", 1, 2)];
const prepareB = [...starts(B, "dog"), loses(B, "p0"), asks(B, "prepare", 3, 2)];
const promisesB = [replies(B, promise, 3, 2), loses(B, "p0")];
const catIsChosen = [
  summary("as before: ballot 3 chooses cat", ...prepareA, promisesA, ...acceptA.slice(0, -1)),
  ...acceptA.slice(-1),
];
const catReachesOne = [
  summary("as before: A prepares ballot 3", ...prepareA),
  promisesA,
  loses(A, "p2"),
  ...accepts(A, 3, "cat", 1),
];
const dogIsChosen = [...prepareB, ...promisesB, ...accepts(B, 5, "dog", 3, 2)];

const oneValue: readonly LessonStep[] = [
  {
    part: "watch",
    title: "Phase 1: ask for promises",
    caption:
      "Proposers suggest values, and acceptors vote. A [wants cat], and sends [prepare(3)]: 3 is its ballot, a number for this attempt that no other proposer uses. With [promise(3)], an acceptor promises to refuse lower ballots, and reports any value that it has accepted.",
    moves: prepareA,
    handler: "prepare",
  },
  {
    part: "watch",
    title: "A majority promises",
    caption:
      "Proposer A needs two promises, a majority. No [promise(3)] reports a value, so it is free to propose its own, and sends [accept(3, cat)].",
    moves: [promisesA],
    handler: "promise",
  },
  {
    part: "watch",
    title: "Phase 2: a majority accepts, and the value is chosen",
    caption:
      "Acceptors 1 and 2 write down “cat in 3”. A value that a majority accepts in one ballot is chosen, so the [lost accept(3, cat)] does no harm. Proposer A learns that from two [accepted(3)], and [decides cat].",
    moves: acceptA,
    handler: "accept",
  },
  {
    part: "watch",
    title: "A second proposer arrives",
    caption:
      "B has not heard of cat, and [wants dog]. Its [prepare(5)] reaches a majority. Acceptor 3 has nothing to report: [promise(5)]. Acceptor 2 reports what it accepted: [promise(5, cat in 3)].",
    moves: prepareB,
    handler: "prepare",
    question: {
      text: "When the two promises arrive, which value must B propose?",
      options: [
        { text: "dog, as its ballot is higher", reply: "Cat may be chosen already, and a choice must never change." },
        { text: "cat", reply: "B cannot tell whether cat was chosen, so it must assume that it was.", isRight: true },
        { text: "None: it must ask acceptor 1", reply: "Acceptor 1 may be down forever. A majority has to be enough." },
      ],
    },
  },
  {
    part: "watch",
    title: "B takes over the reported value",
    caption:
      "Any two majorities share an acceptor, so B had to learn of cat: [promise(5, cat in 3)]. It drops dog and sends [accept(5, cat)]. Acceptors 2 and 3 accept, and B [decides cat] too.",
    moves: [...promisesB, ...accepts(B, 5, "cat", 3, 2)],
    handler: "promise",
    verdict: "holds",
  },
];

const twoValues: readonly LessonStep[] = [
  {
    part: "watch",
    title: "One acceptor is not a majority",
    caption:
      "A new run. This time [accept(3, cat)] reaches only acceptor 1: one copy is lost, and one is slow. With a single [accepted(3)], cat is not chosen.",
    moves: catReachesOne,
    handler: "accept",
  },
  {
    part: "watch",
    title: "So another value can still be chosen",
    caption:
      "B [wants dog], and its majority does not include acceptor 1. No [promise(5)] reports a value, so B sends [accept(5, dog)] and [decides dog].",
    moves: dogIsChosen,
    handler: "promise",
  },
  {
    part: "watch",
    title: "A promise shuts out lower ballots",
    caption:
      "Now A's slow [accept(3, cat)] reaches acceptor 2. Accepting it would give cat a majority too. But acceptor 2 keeps its promise to ballot 5: [refuse(3, promised 5)].",
    moves: [asks(A, "accept", 2), replies(A, { kind: "refuse" }, 2)],
    handler: "accept",
  },
  {
    part: "watch",
    title: "Two different reports",
    caption:
      "Proposer A tries again with a higher ballot: [prepare(6)]. Acceptor 1 answers [promise(6, cat in 3)], and acceptor 2 answers [promise(6, dog in 5)].",
    moves: [fires(A, "proposer.retry"), loses(A, "p2"), asks(A, "prepare", 1, 2)],
    handler: "prepare",
    question: {
      text: "Which value must A propose?",
      options: [
        { text: "cat", reply: "If cat had been chosen, ballot 5 would have carried cat too." },
        {
          text: "dog",
          reply: "Its ballot is the highest, and has taken all lower ones into account.",
          isRight: true,
        },
      ],
    },
  },
  {
    part: "watch",
    title: "The report with the highest ballot wins",
    caption:
      "If cat had been chosen in ballot 3, B would have heard of it and proposed cat in ballot 5. B proposed dog, so only dog can have been chosen. A follows [promise(6, dog in 5)], sends [accept(6, dog)] and [decides dog].",
    moves: [replies(A, promise, 1, 2), loses(A, "p2"), ...accepts(A, 6, "dog", 1, 2)],
    handler: "promise",
    verdict: "holds",
  },
];

const handler = (file: string, anchor: string, kind: string): Handler => ({
  file: `src/textbook/consensus/paxos/${file}.ts`,
  anchor,
  handles: isArrivalOf({ kind }),
});

export const paxosLesson: Omit<Lesson, "number"> = {
  id: "paxos",
  title: "Paxos",
  problem:
    "Several machines must agree on one value, although messages get lost and anyone may propose at any time. Once a value is chosen, no later proposer may choose another.",
  rule: "A value is chosen once a majority accepts it in one ballot. Acceptors keep promises and votes on disk, and refuse ballots below their promise. A proposer gets promises from a majority, and proposes the reported value of the highest ballot, or else its own. Rival proposers can delay a choice, but never change it.",
  keywords: [
    "consensus",
    "making decisions",
    "single-decree Paxos",
    "synod",
    "proposer",
    "acceptor",
    "ballot",
    "prepare promise accept",
  ],
  scenario: paxosScenario,
  property: { id: "C4", name: "No two processes decide differently" },
  picture: paxosPicture,
  handlers: {
    prepare: handler("acceptor", 'if (m.kind === "prepare") {', "prepare"),
    accept: handler("acceptor", "} else {", "accept"),
    promise: handler("proposer", "deliver(s, io, acceptor, m) {", "promise"),
  },
  runs: [
    { steps: oneValue },
    { action: "Next: a run with two accepted values", steps: twoValues },
    {
      action: "Break it: B insists on its own value",
      bug: "own-value",
      steps: [
        {
          part: "break",
          title: "B ignores what the promises report",
          caption:
            "Back to the first run: cat is chosen, and B receives [promise(5, cat in 3)]. But now it sends [accept(5, dog)] anyway.",
          moves: [...catIsChosen, ...prepareB, ...promisesB],
          handler: "promise",
          question: {
            text: "Acceptor 2 has accepted cat. Will it accept dog?",
            options: [
              { text: "Yes", reply: "An acceptor compares only ballots, and 5 is the one it promised.", isRight: true },
              {
                text: "No",
                reply:
                  "It cannot know that cat is chosen. If acceptors never changed their vote, three different votes would block them forever.",
              },
            ],
          },
        },
        {
          part: "why",
          title: "Two values are decided",
          caption:
            "Acceptors check only the ballot, so [accept(5, dog)] overwrites cat at acceptor 2. Proposer A [^decides cat], but B [decides dog]. Only B could have prevented this: it had the warning in [^promise(5, cat in 3)].",
          moves: accepts(B, 5, "dog", 3, 2),
          handler: "accept",
          verdict: "violated",
        },
      ],
    },
    {
      action: "Fix it: propose the reported value",
      steps: [
        {
          part: "fix",
          title: "Every higher ballot carries the chosen value",
          caption:
            "After [promise(5, cat in 3)], B sends [accept(5, cat)] and [decides cat]. Every later proposer needs a majority too, so it hears of cat, and must propose it. The ballots go up, but the value stays.",
          moves: [
            summary("as before: cat is chosen, B prepares 5", ...catIsChosen, ...prepareB),
            ...promisesB,
            ...accepts(B, 5, "cat", 3, 2),
          ],
          handler: "promise",
          verdict: "holds",
        },
      ],
    },
  ],
};
