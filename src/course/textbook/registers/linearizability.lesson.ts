import { linearizableRegister } from "../../../tools/checkers/index.ts";
import {
  allArrive,
  alsoChecking,
  arrives,
  calls,
  type Lesson,
  type LessonStep,
  loses,
  type MessagePattern,
  type Move,
  type Picture,
  summary,
} from "../../../tools/lesson-engine/index.ts";
import { practiceStep } from "../../../tools/lesson-engine/practice.ts";
import type { Snapshot, StateView } from "../../../tools/simulator/index.ts";
import { oneWriterRegisterScenario } from "./atomic-register.scenario.ts";
import { linearizabilityPlayground, pendingOperation } from "./linearizability.playground.ts";
import { people, pointsPractice } from "./linearization-points.picture.ts";
import { isAck, isQuery, isReport, isStore, receives, registerEvent, writeBackMessage } from "./register.picture.ts";
import { copiesView, intervalsView, linearizationPoints, operationsOf } from "./register.views.ts";
import { regularRegisterScenario } from "./regular-register.scenario.ts";

const [alice, bob, carol] = ["writer", "p1", "p2"];

/** Shows the conflicting orders that the last two reads require of the write that they overlap. */
const contradiction = (snapshot: Snapshot): StateView => {
  const [earlier, later] = operationsOf(snapshot)
    .slice(-2)
    .map(({ node, output }) => ({ name: people[node], output }));
  const lines = [
    `${earlier!.name} got ${earlier!.output}: write before ${earlier!.name}`,
    `The bars say: ${earlier!.name} before ${later!.name}`,
    `${later!.name} got ${later!.output}: ${later!.name} before write`,
  ];
  return {
    kind: "lines",
    title: "No order of dots fits all three",
    lines: lines.map((text) => ({ text, tone: "bad" })),
  };
};

const picture: Picture = {
  lanes: people,
  main: "state",
  legend:
    "A bar runs from call to return, on a lane and in the chart. Everyone keeps a copy, and an operation needs two: its own and one more. “v2” is version 2; the higher version wins.",
  message: writeBackMessage,
  event: registerEvent,
  role: pendingOperation,
  views: (unnamed) => {
    const snapshot = { ...unnamed, names: people };
    const operations = operationsOf(snapshot);
    const points = linearizationPoints(operations);
    // The checker names the first write too, but the contradiction is among the last three operations.
    const wrong = operations.slice(-3).filter(({ events: [call] }) => snapshot.atFault.has(call!.id));
    return [
      intervalsView(snapshot, operations, points, wrong),
      wrong.length > 0 ? contradiction(snapshot) : copiesView(snapshot),
    ];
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

const writePark = [calls(alice, "write", "park"), allArrive(), allArrive()];
const writeCafe = [calls(alice, "write", "cafe"), arrives(alice, alice), arrives(alice, alice)];
const slowWriteAsBefore = summary("as before: Alice's write of cafe is slow", ...writePark, ...writeCafe);

const watch: readonly LessonStep[] = [
  {
    part: "watch",
    title: "An operation takes time",
    caption:
      "Three friends store where they will meet. Alice [writes park], and messages travel until [write done]. The bar on her lane shows this interval, from call to return. In the chart, its dot is a moment at which the write seems to take effect.",
    moves: writePark,
    handler: "store",
  },
  {
    part: "watch",
    title: "The copies should act like a single one",
    caption:
      "Carol [reads] and [gets park]. A run is linearizable if you can put one dot in each bar so that every read returns the latest write before its dot. The dots are called linearization points.",
    moves: [calls(carol, "read"), allArrive(), allArrive()],
    handler: "choose",
  },
  {
    part: "watch",
    title: "A slow write leaves the copies different",
    caption:
      "It rains, so Alice [writes cafe] and updates her own copy, but [store cafe (v2)] is slow. Her write has not returned, so its bar stays open.",
    moves: writeCafe,
    handler: "store",
    question: {
      text: "Bob reads now. Which result would be linearizable?",
      options: [
        { text: "Only park", reply: "A write may take effect before it returns." },
        { text: "Only cafe", reply: "A write need not take effect as soon as it is called." },
        { text: "Either", reply: "The bars overlap, so the two dots can be in either order.", isRight: true },
      ],
    },
  },
  {
    part: "watch",
    title: "A read during a write may return the old value",
    caption:
      "Bob [reads]. His request to Alice is lost, and Carol [has park (v1)], so he [gets park]. That is linearizable: the write has no dot yet, and can still get one after his.",
    moves: reads(bob, carol),
    handler: "choose",
    verdict: "holds",
  },
];

const backInTime: readonly LessonStep[] = [
  {
    part: "break",
    title: "It may also return the new value",
    caption:
      "This time Bob hears from Alice, who [has cafe (v2)], so he [gets cafe]. That is linearizable too: the write's dot goes before his. But his own copy still says park.",
    moves: [slowWriteAsBefore, ...reads(bob, alice)],
    handler: "return",
    question: {
      text: "Bob has finished, and then Carol reads. The write is still open. Which result would be linearizable?",
      options: [
        { text: "Only cafe", reply: "Her dot comes after Bob's, which comes after the write's.", isRight: true },
        { text: "Either", reply: "Bob's read has pinned the write's dot: it is already in the past." },
      ],
    },
  },
  {
    part: "why",
    title: "A later read returns an older value",
    caption:
      "Bob [^gets cafe]. Later Carol sees only her own copy and Bob's, and [gets park]. The write's dot would have to be before Bob's read and also after Carol's. No dots fit, so this run is not linearizable.",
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
      "Again Alice [has cafe (v2)]. Now Bob sends [write back cafe (v2)], and waits until two copies have the value. He [gets cafe] only after this write-back. This is the ABD algorithm, named after Attiya, Bar-Noy and Dolev.",
    moves: [slowWriteAsBefore, ...reads(bob, alice), ...stores(bob, alice)],
    handler: "return",
  },
  {
    part: "fix",
    title: "No later read can miss the value",
    caption:
      "Two of three copies had cafe when Bob returned, so any two include one of them. As before, Carol reaches only Bob, who now [has cafe (v2)]. She writes back too, and [gets cafe]: the dots fit.",
    moves: [...reads(carol, bob), ...stores(carol, bob)],
    handler: "return",
    verdict: "holds",
  },
];

const play: LessonStep = practiceStep(
  {
    title: "Place the linearization points",
    caption:
      "The stored place is “park”. Then Alice [writes cafe], while others read. Drag each dot along its bar, until every read returns the latest write before its dot. In one of the three runs, that can't be done.",
    handler: "choose",
  },
  pointsPractice,
);

const voting = "src/course/textbook/registers/majority-voting-register.ts";
const atomic = "src/course/textbook/registers/atomic-register.ts";
const model = { network: "fair-loss" } as const;

export const linearizabilityLesson: Omit<Lesson, "number"> = {
  id: "linearizability",
  title: "Linearizability",
  problem:
    "Replicated data has several copies, and a write reaches them at different times. Can it still behave like a single copy, so that no reader goes back to an older value?",
  rule: "A run is linearizable if each operation seems to take effect at one moment between its call and its return. So once a write is done, or a read has returned its value, no later read may return an older one. Quorums alone don't ensure that. In ABD, a reader also writes the value back to a quorum before it returns.",
  keywords: ["linearization point", "atomic register", "ABD", "strong consistency", "write-back", "read repair"],
  scenario: oneWriterRegisterScenario,
  model,
  terms: ["linearizable", "linearization point", "write-back", "ABD", "quorum"],
  property: {
    id: "LIN",
    name: "The run is linearizable",
    violated: "A read returned an older value than an earlier read. A single copy could never do that.",
    holds: "A single copy could have given the same results.",
  },
  playground: linearizabilityPlayground,
  picture,
  handlers: {
    store: { file: voting, anchor: "asked(s, io, writer, call, versioned) {", handles: receives(isStore) },
    choose: { file: voting, anchor: "gathered: (_s, io, answers)", handles: receives(isReport) },
    return: { file: atomic, anchor: "gathered(s, io, answers) {", handles: receives(isReport) },
  },
  runs: [
    { scenario: alsoChecking(regularRegisterScenario, linearizableRegister("LIN")), model, steps: watch },
    {
      action: "Break it: two readers, one slow write",
      bug: "no-write-back",
      condition: "quorum reads only",
      steps: backInTime,
    },
    { action: "Fix it: readers write back", steps: writeBack },
    {
      action: "Play: place the points",
      scenario: regularRegisterScenario,
      model,
      property: { id: "ONRR2", name: "A read returns the last value written, or one that is being written" },
      picture: {
        ...picture,
        legend: "A bar runs from call to return. Messages are not drawn.",
        message: () => null,
        views: (snapshot) => [
          intervalsView({ ...snapshot, names: people }, operationsOf(snapshot).slice(1), new Map()),
        ],
      },
      steps: [play],
    },
  ],
};
