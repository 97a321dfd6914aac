import {
  arrives,
  calls,
  fires,
  type Handler,
  type Lesson,
  type LessonStep,
  type Move,
  summary,
  together,
} from "../../lesson/index.ts";
import { paxosPicture } from "./paxos.picture.ts";
import { paxosScenario } from "./paxos.scenario.ts";

const [A, B] = ["p0", "p1"];

/** Acceptors count from 1. */
const asks = (proposer: string, kind: string, ...acceptors: readonly number[]): Move =>
  together(...acceptors.map((number) => arrives(proposer, `p${number - 1}`, { kind })));
const replies = (proposer: string, message: object, ...acceptors: readonly number[]): Move =>
  together(...acceptors.map((number) => arrives(`p${number - 1}`, proposer, message)));
const starts = (proposer: string, value: string): Move =>
  together(calls(proposer, "propose", value), fires(proposer, "proposer.retry"));

const promise = { kind: "promise" };
const prepareA = [starts(A, "cat"), asks(A, "prepare", 1, 2, 3)];
const promisesA = replies(A, promise, 1, 2, 3);
const acceptA = [asks(A, "accept", 1, 2), replies(A, { ballot: 3, value: "cat" }, 1, 2)];
const prepareB = [starts(B, "dog"), asks(B, "prepare", 3, 2), replies(B, promise, 3)];
const lastPromiseB = replies(B, promise, 2);
const acceptB = (value: string): readonly Move[] => [asks(B, "accept", 3, 2), replies(B, { ballot: 4, value }, 3, 2)];
const catIsChosen = [summary("as before: ballot 3 chooses cat", ...prepareA, promisesA, acceptA[0]!), acceptA[1]!];

const watch: readonly LessonStep[] = [
  {
    part: "watch",
    title: "Phase 1: ask for promises",
    caption:
      "Proposer A [wants cat]. It picks a ballot, a number that no other proposer uses, here 3, and sends [prepare(3)]. Each acceptor writes down a promise: it will refuse every ballot below 3.",
    moves: prepareA,
  },
  {
    part: "watch",
    title: "A majority promises",
    caption:
      "No [promise(3)] reports an accepted value, so A is free to propose its own. Two promises, a majority, would have been enough. A sends [accept(3, cat)].",
    moves: [promisesA],
  },
  {
    part: "watch",
    title: "Phase 2: a majority accepts, and the value is chosen",
    caption:
      "Acceptors 1 and 2 write down “cat in 3” and answer [accepted(3)]. That is a majority, so cat is chosen, and A [decides cat]. Acceptor 3 is not needed: its [delayed accept(3, cat)] is still on its way.",
    moves: acceptA,
  },
  {
    part: "watch",
    title: "A second proposer arrives",
    caption:
      "B knows nothing of this, and [wants dog]. Despite a [lost prepare(4)], it reaches a majority. Acceptor 3 has nothing to report: [promise(4)]. Acceptor 2 reports what it accepted: [promise(4, cat in 3)].",
    moves: prepareB,
    question: {
      text: "When the second promise arrives, which value must B propose?",
      options: [
        { text: "dog, as its ballot is higher", reply: "Cat may be chosen already, and a choice must never change." },
        { text: "cat", reply: "B cannot tell whether cat was chosen, so it must assume that it was.", isRight: true },
        { text: "None: it must ask acceptor 1", reply: "Acceptor 1 may be down forever. A majority has to be enough." },
      ],
    },
  },
  {
    part: "watch",
    title: "B takes over the value that it finds",
    caption:
      "Any two majorities share an acceptor, so B had to learn of cat: [promise(4, cat in 3)]. It drops dog and sends [accept(4, cat)]. Acceptors 2 and 3 accept, and B [decides cat] too.",
    moves: [lastPromiseB, ...acceptB("cat")],
    verdict: "holds",
  },
  {
    part: "watch",
    title: "A promise shuts out older ballots",
    caption:
      "A's old [accept(3, cat)] reaches acceptor 3 at last. It has promised ballot 4, so it answers [refuse(3)] and changes nothing. So once an acceptor has reported to B, no lower ballot can slip in behind B's back.",
    moves: [asks(A, "accept", 3), replies(A, { kind: "refuse" }, 3)],
  },
];

const handler = (file: string, anchor: string, event: string, kind?: string): Handler => ({
  file: `src/textbook/consensus/paxos/${file}.ts`,
  anchor,
  handles: (one) => one.kind === event && (one.data as { readonly kind?: string } | undefined)?.kind === kind,
});

/** The lesson `paxos`. */
export const paxosLesson: Lesson = {
  id: "paxos",
  number: 17,
  title: "Paxos",
  problem:
    "Several machines must agree on one value, although messages get lost and anyone may propose at any time. Once a value is chosen, no later proposer may choose another.",
  rule: "Get promises from a majority. If they report accepted values, propose the one with the highest ballot; otherwise your own. Majorities overlap, so a chosen value is always reported.",
  keywords: ["consensus", "single-decree Paxos", "synod", "proposer", "acceptor", "ballot", "prepare promise accept"],
  scenario: paxosScenario,
  property: { id: "C4", name: "All processes decide the same value" },
  picture: paxosPicture,
  handlers: [
    handler("acceptor", 'if (m.kind === "prepare") {', "deliver", "prepare"),
    handler("acceptor", "} else {", "deliver", "accept"),
    handler("proposer", "deliver(s, io, acceptor, m) {", "deliver", "promise"),
    handler("proposer", 'if (m.kind === "refuse") {', "deliver", "refuse"),
    handler("learner", "deliver(s, io, acceptor, vote) {", "deliver"),
  ],
  runs: [
    { steps: watch },
    {
      action: "Break it: B insists on its own value",
      bug: "own-value",
      steps: [
        {
          part: "break",
          title: "B ignores what the promises report",
          caption:
            "Cat is chosen, as before, and B receives the same [promise(4, cat in 3)]. But now it sends [accept(4, dog)] anyway.",
          moves: [...catIsChosen, ...prepareB, lastPromiseB],
          question: {
            text: "Acceptor 2 has accepted cat. Will it accept dog?",
            options: [
              { text: "Yes", reply: "An acceptor compares only ballots, and 4 is the one it promised.", isRight: true },
              {
                text: "No",
                reply: "It cannot know that cat is chosen. If it never changed, a split vote would last forever.",
              },
            ],
          },
        },
        {
          part: "why",
          title: "Two values are decided",
          caption:
            "Acceptors check only the ballot, so [accept(4, dog)] overwrites cat at acceptor 2. A [decides cat], but B [decides dog]. The acceptor in both majorities warned B, and only B could have acted on it.",
          moves: acceptB("dog"),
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
            "After [promise(4, cat in 3)], B sends [accept(4, cat)] and [decides cat]. The same happens to ballots 5, 6 and so on: the acceptors' ballots change, but the value stays.",
          moves: [...catIsChosen, ...prepareB, lastPromiseB, ...acceptB("cat")],
          verdict: "holds",
        },
      ],
    },
  ],
};
