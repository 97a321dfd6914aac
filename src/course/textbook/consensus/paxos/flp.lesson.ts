import {
  allArrive,
  calls,
  crashes,
  fires,
  type Game,
  type Handler,
  isArrivalOf,
  type Lesson,
  type LessonStep,
  type Move,
  summary,
  together,
} from "../../../../tools/lesson-engine/index.ts";
import type { Snapshot } from "../../../../tools/simulator/index.ts";
import type { ToAcceptor } from "./acceptor.ts";
import type { Ballot } from "./ballot.ts";
import { crashPicture, duelPicture, flpPicture } from "./flp.picture.ts";
import { flpPlayground } from "./flp.playground.ts";
import { flpScenario } from "./flp.scenario.ts";
import { A, B, withSeparateRoles } from "./separate-roles.setup.ts";

const wishes = together(calls(A, "propose", "cat"), calls(B, "propose", "dog"));
const tries = (proposer: string): Move => fires(proposer, "proposer.retry");
const requests = (proposer: string, kind: string): Move => allArrive({ from: proposer, message: { kind } });
const replies = (proposer: string, kind: string): Move => allArrive({ to: proposer, message: { kind } });
const isAccepted = (message: object): boolean => !("kind" in message);

const prepares = (proposer: string): readonly Move[] => [requests(proposer, "prepare"), replies(proposer, "promise")];
const isRefused = (proposer: string): readonly Move[] => [requests(proposer, "accept"), replies(proposer, "refuse")];
const wins = (proposer: string): readonly Move[] => [requests(proposer, "accept"), allArrive({ message: isAccepted })];
const phaseOneOfA = [wishes, tries(A), ...prepares(A)];

const firstSchedule: readonly LessonStep[] = [
  {
    part: "watch",
    title: "Two proposals, and only one may be decided",
    caption:
      "Paxos never decides two values. But does it always decide one? That property is called termination. A [wants cat], and B [wants dog]. A is faster: it sends [prepare(1)], and the acceptors answer [promise(1)].",
    moves: phaseOneOfA.slice(0, -1),
    handler: "prepare",
  },
  {
    part: "watch",
    title: "If nothing interferes, a value is decided",
    caption:
      "With these promises, A sends [accept(1, cat)]. Once a majority has accepted, the outcome is settled, and each proposer [decides cat].",
    moves: [replies(A, "promise"), ...wins(A)],
    handler: "accept",
    verdict: "holds",
    story: "Both proposers have decided cat.",
  },
];

const secondSchedule: LessonStep = {
  part: "watch",
  title: "Timing alone can change the outcome",
  caption:
    "The proposals are the same, but now B is faster: [accept(2, dog)] arrives, and each proposer [decides dog]. So at the start, both decisions were possible. Such a state is called bivalent.",
  moves: [wishes, tries(B), ...prepares(B), ...wins(B)],
  handler: "accept",
  verdict: "holds",
  story: "Both proposers have decided dog.",
};

const alone = (survivor: string, other: string): readonly Move[] => [
  wishes,
  crashes(other),
  tries(survivor),
  ...prepares(survivor),
  ...wins(survivor),
];

const withoutB: LessonStep = {
  id: "crash-at-start",
  part: "watch",
  title: "If B crashes at once, any algorithm must decide cat",
  caption:
    "Now take any algorithm that survives one crash. B [crashes] before it sends anything, so the others cannot know what it wants. It might want cat too, and then validity allows only cat. So A [decides cat].",
  moves: alone(A, B),
  handler: "accept",
  question: {
    text: "The start is the same, but A crashes at once instead. What must any algorithm decide?",
    options: [
      { text: "cat", reply: "No running process knows that cat was proposed." },
      { text: "dog", reply: "For all the others know, A wants dog too.", isRight: true },
      { text: "Nothing", reply: "Termination must hold despite one crash." },
    ],
  },
};

const withoutA: LessonStep = {
  id: "bivalent-start",
  part: "watch",
  title: "Proof, part 1: every algorithm has a bivalent start",
  caption:
    "If A [crashes] instead, B [decides dog]. A slow process looks crashed, so this start is bivalent in every such algorithm. With more proposers, suppose that no start is bivalent. Then two starts with different outcomes differ in just one proposal. If its proposer crashes, they look the same: a contradiction.",
  moves: alone(B, A),
  handler: "accept",
};

const duel: readonly LessonStep[] = [
  {
    part: "break",
    title: "An adversary delays the deciding message",
    caption:
      "In an asynchronous system, a message may take any finite time. Imagine an adversary who picks the delays. A's [accept(1, cat)] would settle the outcome, so the adversary delays it: [accept held back].",
    moves: phaseOneOfA,
    handler: "promise",
    question: {
      text: "A may be slow, or it may have crashed. Can B just wait until A has finished?",
      options: [
        { text: "Yes", reply: "If A has crashed, B waits forever. Consensus must survive one crash." },
        { text: "No", reply: "B cannot tell slow from crashed, so at some point it must go ahead.", isRight: true },
      ],
    },
  },
  {
    part: "break",
    title: "B cannot tell slow from crashed, and goes ahead",
    caption:
      "B hears of no decision, [times out], and tries its own ballot: [prepare(2)]. The acceptors answer [promise(2)], while the adversary still holds A's [accept(1, cat)].",
    moves: [tries(B), requests(B, "prepare")],
    handler: "prepare",
    question: {
      text: "The adversary must deliver every message in the end. What if accept(1, cat) arrives now?",
      options: [
        { text: "It is refused", reply: "The acceptors have promised ballot 2, and 1 is lower.", isRight: true },
        { text: "Cat is decided", reply: "It would have been a moment ago. Look at the promises." },
      ],
    },
  },
  {
    part: "why",
    title: "The message arrives when it can no longer decide",
    caption:
      "Now [accept(1, cat)] is harmless, and the adversary delivers it. The acceptors answer [refuse(1, promised 2)]. The adversary now holds back B's [accept(2, dog)]. The state is still bivalent.",
    moves: [...isRefused(A), replies(B, "promise")],
    handler: "accept",
  },
  {
    part: "why",
    title: "The same trick works again, with swapped roles",
    caption:
      "A [times out] and sends [prepare(3)]. Only then does the adversary deliver [accept(2, dog)], and the answer is [refuse(2, promised 3)]. The proposers keep working but get nowhere: a livelock.",
    moves: [tries(A), requests(A, "prepare"), ...isRefused(B), replies(A, "promise")],
    handler: "accept",
    verdict: "pending",
  },
  {
    id: "order",
    part: "why",
    title: "Proof, part 2: suppose that no moment is harmless",
    caption:
      "After [prepare(4)], A's accept is harmless: it leaves the state bivalent. If an algorithm had no such moment, the order of two messages m and m′ would somewhere settle the outcome. Both must go to one process, because the order of steps at different processes changes nothing.",
    moves: [tries(B), requests(B, "prepare")],
    handler: "prepare",
    question: {
      text: "That process falls silent before it receives m or m′. What must the others do?",
      options: [
        { text: "Wait for it", reply: "It may have crashed, and then they would wait forever." },
        { text: "Decide without it", reply: "The algorithm claims to survive one crash.", isRight: true },
      ],
    },
  },
  {
    id: "one-crash",
    part: "why",
    title: "One possible crash makes that a contradiction",
    caption:
      "The others must decide without that process, say cat. But it may only be slow, and then receive the order that settles dog. That breaks agreement. So if an algorithm survives one crash, then from a bivalent state each message has a harmless moment, as here: [refuse(3, promised 4)].",
    moves: isRefused(A),
    handler: "accept",
  },
  {
    part: "why",
    title: "The theorem: no deterministic algorithm always decides",
    caption:
      "From a bivalent start, the adversary delivers each message at a harmless moment. [accept(4, dog)] is next. This goes on forever, although every message arrives and no process crashes. So if delays have no bound and one process may crash, no deterministic algorithm guarantees consensus.",
    moves: [replies(B, "promise")],
    handler: "promise",
    verdict: "pending",
  },
  {
    part: "fix",
    title: "To guarantee a decision, assume more",
    caption:
      "FLP says that an endless run exists, not that it is likely. Once [accept(4, dog)] is on time, each proposer [decides dog]. Paxos and Raft assume partial synchrony: delays are eventually bounded. Randomized algorithms escape differently: they toss coins, and decide with probability 1.",
    moves: wins(B),
    handler: "accept",
    verdict: "holds",
    story: "One message was on time, and both proposers have decided dog.",
  },
];

const turnsMax = 6;

/** A proposer always has one request on its way, because it starts a higher ballot after a refusal. */
const deliveryOf = (name: string, proposer: string, { names, events, record }: Snapshot) => {
  const sent = events.flatMap(({ kind, node, data }) =>
    kind === "send" && names[node!] === proposer ? (data as ToAcceptor<string>) : [],
  );
  const request = sent.findLast(({ kind }) => kind === "prepare" || kind === "accept")!;
  if (request.kind === "prepare") return { text: `${name}'s prepare(${request.ballot})`, moves: prepares(proposer) };
  const { ballot, value } = request.vote;
  const isLate = ballot < record<Ballot>(1, "acceptor", "promised")!;
  const moves = isLate ? [...isRefused(proposer), tries(proposer)] : wins(proposer);
  return { text: `${name}'s accept(${ballot}, ${value})`, moves };
};

const game: Game = {
  turn: (snapshot, chosen) => {
    if (chosen.length === turnsMax || snapshot.events.some(({ kind }) => kind === "answer")) return null;
    const options = [deliveryOf("A", A, snapshot), deliveryOf("B", B, snapshot)];
    return { text: `Turn ${chosen.length + 1} of ${turnsMax}: which request arrives next?`, options };
  },
  goal: "pending",
  won: "Still undecided, and you are back at the start, with higher ballots and swapped roles. So you could go on forever, and still deliver every message.",
  lost: "That accept had the promised ballot, so it settled the outcome. Try again, and look at what the acceptors have promised before you deliver an accept.",
  solution: [
    "B's prepare(2)",
    "A's accept(1, cat)",
    "A's prepare(3)",
    "B's accept(2, dog)",
    "B's prepare(4)",
    "A's accept(3, cat)",
  ],
};

const play: LessonStep = {
  part: "play",
  title: "Keep consensus undecided",
  caption:
    "You are the adversary. In each turn you must deliver one request to the acceptors, and you may not lose any. Prevent a decision for six turns.",
  moves: [
    summary("as before: all promise ballot 1", ...phaseOneOfA.slice(0, -1)),
    together(replies(A, "promise"), tries(B)),
  ],
  game,
};

const handler = (file: string, anchor: string, wanted: string): Handler => ({
  file: `src/course/textbook/consensus/paxos/${file}.ts`,
  anchor,
  handles: isArrivalOf({ kind: wanted }),
});

export const flpLesson: Omit<Lesson, "number"> = {
  id: "flp",
  title: "FLP impossibility",
  problem:
    "Processes must agree on one value, but one of them may crash, and there is no limit on how long a message takes. Can an algorithm guarantee that they always reach a decision?",
  rule: "Fischer, Lynch and Paterson (FLP): in an asynchronous system where one process may crash, no deterministic algorithm guarantees agreement, validity and termination together, even if no message is lost. Paxos and Raft always keep agreement. They terminate if a majority is running, and delays become short enough for one leader to finish before a timeout (partial synchrony). The other ways out are a failure detector that is eventually right, or randomness.",
  keywords: [
    "Fischer Lynch Paterson",
    "impossibility of consensus",
    "asynchronous",
    "bivalent",
    "termination",
    "livelock",
  ],
  terms: [
    "FLP",
    "asynchronous",
    "deterministic",
    "termination",
    "agreement",
    "validity",
    "bivalent",
    "livelock",
    "partial synchrony",
    "failure detector",
  ],
  scenario: withSeparateRoles(flpScenario, { notifiesAll: true }),
  property: {
    id: "C1",
    name: "Every proposer decides",
    pending: "No process has crashed, but a proposer is still waiting for a decision.",
  },
  playground: flpPlayground,
  picture: flpPicture,
  handlers: {
    prepare: handler("acceptor", 'if (m.kind === "prepare") {', "prepare"),
    accept: handler("acceptor", "} else {", "accept"),
    promise: handler("proposer", "deliver(s, io, acceptor, m) {", "promise"),
  },
  runs: [
    { steps: firstSchedule },
    { action: "Next: the same with other timing", steps: [secondSchedule] },
    { action: "Next: is that true of any algorithm?", picture: crashPicture, steps: [withoutB] },
    { action: "Next: A crashes instead", picture: crashPicture, steps: [withoutA] },
    { action: "Break it: an adversary picks the delays", picture: duelPicture, steps: duel },
    { action: "Play: be the adversary", steps: [play] },
  ],
};
