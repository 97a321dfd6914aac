import {
  arrives,
  calls,
  type Lesson,
  type LessonRun,
  type Move,
  together,
} from "../../../tools/lesson-engine/index.ts";
import { deposit, interest, sameOrder, sequencerPicture, twoBranchesPicture } from "./bank.picture.ts";
import { totalOrderPlayground } from "./bank.playground.ts";
import { bankScenario } from "./bank.scenario.ts";

const depositAt = (process: string): Move => calls(process, "execute", deposit);
const interestAt = (process: string): Move => calls(process, "execute", interest);

/** Delivers the process's own broadcast with this sequence number, as opposed to a message that it relays. */
const reaches = (from: string, receivers: readonly string[], sequence = 0): Move =>
  together(...receivers.map((to) => arrives(from, to, { origin: Number(from.slice(1)), sequence })));

const oneByOne = ([paris, rome]: readonly [string, string]): LessonRun => ({
  steps: [
    {
      part: "watch",
      title: "Every replica applies every command",
      caption:
        "Two branches of a bank each keep a copy, or replica, of an account with $1,000. Paris takes a [deposit] and broadcasts the command [+$500]. Every replica must [apply +$500] to its own balance.",
      moves: [depositAt(paris), reaches(paris, [paris]), reaches(paris, [rome])],
      handler: "apply",
    },
    {
      part: "watch",
      title: "The same commands in the same order give the same state",
      caption:
        "Later Rome adds [interest], and both [apply +10%]. The commands are deterministic: their result depends only on the balance. So replicas that start equal, and apply the same commands in the same order, stay equal. This is state machine replication.",
      moves: [interestAt(rome), reaches(rome, [rome]), reaches(rome, [paris])],
      handler: "apply",
      verdict: "holds",
    },
  ],
});

const atOnce = ([paris, rome]: readonly [string, string]): LessonRun => ({
  action: "Break it: issue both commands at once",
  condition: "no total order",
  steps: [
    {
      part: "break",
      title: "Two commands are concurrent",
      caption:
        "Back at $1,000, the [deposit] and the [interest] are issued at the same time. The broadcast is only FIFO: it keeps each sender's order, but does not order different senders. So each branch applies commands as they arrive.",
      moves: [together(depositAt(paris), interestAt(rome))],
      handler: "execute",
      question: {
        text: "Paris and Rome each get their own command first, then the other. Will they end with the same balance?",
        options: [
          { text: "Yes", reply: "Work it out: $1,500 plus 10% is $1,650, but $1,100 plus $500 is $1,600." },
          { text: "No", reply: "Only Paris pays interest on the deposit: $1,650 against $1,600.", isRight: true },
        ],
      },
    },
    {
      part: "why",
      title: "Different orders give different balances",
      caption:
        "No message is lost, but Paris applies the deposit first ([apply +$500]), and Rome the interest ([apply +10%]). So Paris ends at $1,650, and Rome at $1,600. Causal broadcast would allow this too, because neither command caused the other.",
      moves: [
        together(reaches(paris, [paris]), reaches(rome, [rome])),
        together(reaches(paris, [rome]), reaches(rome, [paris])),
      ],
      handler: "apply",
      verdict: "violated",
    },
  ],
});

const sequenced = ([london, paris, rome]: readonly [string, string, string]): LessonRun => ({
  action: "Fix it: use total order broadcast",
  parameters: { n: 3, order: "sequencer" },
  picture: sequencerPicture,
  steps: [
    {
      part: "fix",
      title: "All commands go to one sequencer",
      caption:
        "Total order broadcast, or atomic broadcast, gives every replica the same order. A third replica, London, picks this order: it is the sequencer. Paris and Rome send it their commands, [+$500] and [+10%], and apply nothing yet.",
      moves: [together(depositAt(paris), interestAt(rome))],
      handler: "submit",
    },
    {
      part: "fix",
      title: "The sequencer numbers the commands",
      caption:
        "London numbers the commands as they arrive, and broadcasts [#1: +$500] and [#2: +10%]. Either order would do, as long as all replicas use the same one.",
      moves: [arrives(paris, london), arrives(rome, london)],
      handler: "number",
      question: {
        text: "#2, Rome's own command, reaches Rome before #1. What must Rome do?",
        options: [
          {
            text: "Wait for #1",
            reply: "Every replica applies commands in the order of their numbers.",
            isRight: true,
          },
          { text: "Apply #2 now", reply: "Then Rome would add the interest before the deposit, and diverge again." },
        ],
      },
    },
    {
      part: "fix",
      title: "A replica waits for the next number",
      caption:
        "London and Paris get both commands in order, and reach $1,650. Rome receives [#2: +10%] first. It must [hold back] even its own command, because #1 is missing.",
      moves: [reaches(london, [london, paris]), reaches(london, [london, paris, rome], 1)],
      handler: "order",
    },
    {
      part: "fix",
      title: "One order gives equal balances",
      caption:
        "When [#1: +$500] arrives, Rome can [apply +$500, +10%] in that order, and all replicas hold $1,650. But the sequencer is a single point of failure: if it crashes, no new command gets a number. Replacing it safely needs consensus.",
      moves: [reaches(london, [rome])],
      handler: "order",
      verdict: "holds",
    },
  ],
});

const replicaFile = "src/course/textbook/replication/replicated-state-machine.ts";
const file = "src/course/textbook/broadcast/ordered/sequencer-broadcast.ts";

export const totalOrderLesson: Omit<Lesson, "number"> = {
  id: "total-order",
  title: "Total order and state machine replication",
  problem:
    "Two branches of a bank each keep a copy of one account, and each accepts commands. How do the copies stay equal when two commands are issued at once?",
  rule: "Replicas that start equal and apply the same deterministic commands in the same order stay equal. Total order broadcast provides that order, for example by a sequencer that numbers all commands, as long as it does not crash.",
  keywords: [
    "total order broadcast",
    "atomic broadcast",
    "totally ordered multicast",
    "sequencer",
    "SMR",
    "replicated state machine",
  ],
  terms: [
    "Replica",
    "Deterministic",
    "State machine replication",
    "Total order broadcast",
    "Sequencer",
    "Single point of failure",
    "Consensus",
  ],
  scenario: bankScenario,
  parameters: { n: 2, order: "FIFO" },
  property: sameOrder,
  picture: twoBranchesPicture,
  handlers: {
    apply: {
      file: replicaFile,
      anchor: "deliver(s, io, origin, command)",
      handles: ({ name }) => name === "applied",
    },
    execute: { file: replicaFile, anchor: "execute: (_s, io, command)", handles: ({ kind }) => kind === "call" },
    submit: { file, anchor: "broadcast(_s, io, message)", handles: ({ kind }) => kind === "call" },
    number: { file, anchor: "deliver(s, io, origin, { message })", handles: ({ kind }) => kind === "deliver" },
    order: { file, anchor: "deliver(s, io, _sequencer, ordered)", handles: ({ kind }) => kind === "deliver" },
  },
  runs: [oneByOne(["p0", "p1"]), atOnce(["p0", "p1"]), sequenced(["p0", "p1", "p2"])],
  playground: totalOrderPlayground,
};
