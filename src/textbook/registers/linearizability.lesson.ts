import {
  allArrive,
  arrives,
  calls,
  type Lesson,
  type LessonStep,
  loses,
  type MessagePattern,
  type Move,
  type Picture,
  summary,
} from "../../lesson/index.ts";
import type { Snapshot, StateView } from "../../simulate/index.ts";
import { oneWriterRegisterScenario } from "./atomic-register.scenario.ts";
import { linearizationGame, orderView, people } from "./linearization-game.picture.ts";
import { isAck, isQuery, isReport, isStore, receives, registerEvent, registerMessage } from "./register.picture.ts";
import { copiesView, intervalsView, linearizationPoints, operationCell, operationsOf } from "./register.views.ts";
import { regularRegisterScenario } from "./regular-register.scenario.ts";

const [alice, bob, carol] = ["writer", "p1", "p2"];

/** What the last two reads demand of the write that they overlap. */
const contradiction = (snapshot: Snapshot): StateView => {
  const [earlier, later] = operationsOf(snapshot)
    .slice(-2)
    .map((one) => ({ reader: people[one.node], read: operationCell(one, snapshot).text }));
  const write = operationCell(operationsOf(snapshot).findLast(({ input }) => input.kind === "write")!, snapshot).text;
  const lines = [
    `${earlier!.reader} saw it: ${write} < ${earlier!.read}`,
    `${earlier!.reader} was first: ${earlier!.read} < ${later!.read}`,
    `${later!.reader} missed it: ${later!.read} < ${write}`,
  ];
  return { kind: "lines", title: "No order fits all three", lines: lines.map((text) => ({ text, tone: "bad" })) };
};

const picture: Picture = {
  lanes: people,
  legend:
    "Everyone keeps a copy. An operation needs two of the three copies: its own and one more. “v2” is version 2; the higher version wins. A dashed bar has not returned yet.",
  message: (send, before) => {
    const label = registerMessage(send, before);
    return send.node === 0 ? label : { ...label, text: label.text.replace("store", "write back") };
  },
  event: registerEvent,
  views: (unnamed) => {
    const snapshot = { ...unnamed, names: people };
    const operations = operationsOf(snapshot);
    const points = linearizationPoints(operations);
    const order = snapshot.atFault.size > 0 ? contradiction(snapshot) : orderView(snapshot, points);
    return [intervalsView(snapshot, operations, points), order, copiesView(snapshot)];
  },
};

/** A request reaches the caller's own copy and one other. The third message is lost. */
const exchange = (request: MessagePattern, answer: MessagePattern, caller: string, other: string): readonly Move[] => [
  loses(caller, [alice, bob, carol].find((one) => one !== caller && one !== other)!, request),
  allArrive({ from: caller, to: [caller, other], message: request }),
  allArrive({ from: [caller, other], to: caller, message: answer }),
];
const consults = (reader: string, other: string): readonly Move[] => exchange(isQuery, isReport, reader, other);
const stores = (caller: string, other: string): readonly Move[] => exchange(isStore, isAck, caller, other);
const reads = (reader: string, other: string): readonly Move[] => [calls(reader, "read"), ...consults(reader, other)];

const kickOff = [calls(alice, "write", "0:0"), allArrive(), allArrive()];
const goal = [calls(alice, "write", "1:0"), arrives(alice, alice), arrives(alice, alice)];
const goalAsBefore = summary("as before: Alice's write of 1:0 is slow", ...kickOff, ...goal);

const watch: readonly LessonStep[] = [
  {
    part: "watch",
    title: "An operation takes time",
    caption:
      "Three friends share a football score. Alice [writes 0:0], and messages travel until [write done]. The bar shows this interval, from call to return. Its dot is a moment at which the write seems to take effect.",
    moves: kickOff,
    handler: "store",
  },
  {
    part: "watch",
    title: "The copies should act like a single one",
    caption:
      "Carol [reads] and [gets 0:0]. A run is linearizable if you can put one dot in each bar so that every read returns the latest write before its dot. The dots are called linearization points.",
    moves: [calls(carol, "read"), allArrive(), allArrive()],
    handler: "choose",
  },
  {
    part: "watch",
    title: "A slow write leaves the copies different",
    caption:
      "A goal! Alice [writes 1:0] and updates her own copy, but [store 1:0 (v2)] is slow. Her write has not returned, so its bar stays open.",
    moves: goal,
    handler: "store",
    question: {
      text: "Bob reads now. Which result would be linearizable?",
      options: [
        { text: "Only 0:0", reply: "A write may take effect before it returns." },
        { text: "Only 1:0", reply: "A write need not take effect as soon as it is called." },
        { text: "Either", reply: "The bars overlap, so the two dots can be in either order.", isRight: true },
      ],
    },
  },
  {
    part: "watch",
    title: "A read during a write may return the old value",
    caption:
      "Bob [reads], and hears from Carol, who [has 0:0 (v1)]. He [gets 0:0]. That is linearizable, because the write's dot can still go after his.",
    moves: reads(bob, carol),
    handler: "choose",
  },
];

const backInTime: readonly LessonStep[] = [
  {
    part: "break",
    title: "It may also return the new value",
    caption:
      "This time Bob hears from Alice, who [has 1:0 (v2)], so he [gets 1:0]. That is linearizable too: the write's dot goes before his. But his own copy still says 0:0.",
    moves: [goalAsBefore, ...reads(bob, alice)],
    handler: "return",
    question: {
      text: "Bob cheers, and then Carol reads. The write is still open. Which result would be linearizable?",
      options: [
        { text: "Only 1:0", reply: "Her dot comes after Bob's, which comes after the write's.", isRight: true },
        { text: "Either", reply: "Bob's read has pinned the write's dot: it is already in the past." },
      ],
    },
  },
  {
    part: "why",
    title: "The score goes back in time",
    caption:
      "Bob [^gets 1:0]. Later Carol sees only her own copy and Bob's, and [gets 0:0]. The write's dot would have to be before Bob's read and also after Carol's. No dots fit, so this run is not linearizable.",
    moves: reads(carol, bob),
    handler: "return",
    verdict: "violated",
  },
];

const writeBack: readonly LessonStep[] = [
  {
    part: "fix",
    title: "A reader writes the value back before it returns",
    caption:
      "Again Alice [has 1:0 (v2)]. But now Bob first makes sure that two copies have it, his own and one more: [write back 1:0 (v2)]. After that he [gets 1:0]. This is the ABD algorithm, after Attiya, Bar-Noy and Dolev.",
    moves: [goalAsBefore, ...reads(bob, alice), ...stores(bob, alice)],
    handler: "return",
  },
  {
    part: "fix",
    title: "No later read can miss the value",
    caption:
      "Two of three copies had 1:0 when Bob returned, so any two include one of them. Carol asks Bob again, who now [has 1:0 (v2)]. She writes back too, and [gets 1:0]: the dots fit.",
    moves: [...reads(carol, bob), ...stores(carol, bob)],
    handler: "return",
    verdict: "holds",
  },
];

const play: LessonStep = {
  part: "play",
  title: "Place the linearization points",
  caption:
    "The score is 0:0, and then three operations overlap. Put one dot in each bar, so that every read returns the latest write before its dot.",
  moves: [
    summary("the score is 0:0", ...kickOff),
    calls(carol, "read"),
    calls(alice, "write", "1:0"),
    calls(bob, "read"),
    ...consults(bob, carol),
    ...consults(carol, alice),
    ...stores(carol, alice),
    ...stores(alice, bob),
    ...stores(bob, carol),
  ],
  game: linearizationGame("0:0"),
};

const voting = "src/textbook/registers/majority-voting-register.ts";
const atomic = "src/textbook/registers/atomic-register.ts";
const model = { network: "fair-loss" } as const;

/** The lesson `linearizability`. */
export const linearizabilityLesson: Lesson = {
  id: "linearizability",
  number: 22,
  title: "Linearizability",
  problem:
    "Replicated data has several copies, and a write reaches them at different times. Can it still behave like a single copy, so that no reader goes back to an older value?",
  rule: "A run is linearizable if each operation seems to take effect at one moment between its call and its return. So once a read has returned a value, no later read may return an older one. Quorums alone don't ensure that: a reader must write the value back to a quorum before it returns.",
  keywords: ["linearization point", "atomic register", "ABD", "strong consistency", "write-back", "read repair"],
  scenario: oneWriterRegisterScenario,
  model,
  property: { id: "LIN", name: "The run is linearizable" },
  picture,
  handlers: {
    store: { file: voting, anchor: "asked(s, io, writer, call, versioned) {", handles: receives(isStore) },
    choose: { file: voting, anchor: "gathered: (_s, io, answers)", handles: receives(isReport) },
    return: { file: atomic, anchor: "gathered(s, io, answers) {", handles: receives(isReport) },
  },
  runs: [
    { scenario: regularRegisterScenario, model, property: { id: "ONRR2", name: "No read is stale" }, steps: watch },
    {
      action: "Break it: two readers, one slow write",
      bug: "no-write-back",
      condition: "quorum reads only",
      steps: backInTime,
    },
    { action: "Fix it: readers write back", steps: writeBack },
    {
      action: "Play: place the points",
      picture: { ...picture, legend: "Only calls and returns are drawn.", message: () => null },
      steps: [play],
    },
  ],
};
