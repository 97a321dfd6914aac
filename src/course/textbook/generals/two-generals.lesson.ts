import {
  arrives,
  fires,
  type Game,
  type Lesson,
  type LessonRun,
  loses,
  type Move,
  together,
} from "../../../tools/lesson-engine/index.ts";
import type { AnyScenario } from "../../../tools/simulator/index.ts";
import { battlefield, inTurnPicture, proofPicture, repeatingPicture, twinPicture } from "./two-generals.picture.ts";
import { attackTogether, twoGeneralsPlayground } from "./two-generals.playground.ts";
import { twoGeneralsScenario } from "./two-generals.scenario.ts";

const generals = ["general 1", "general 2"] as const;
const sunset = together(...generals.map((general) => fires(general, "sunset")));
const passes = (sender: number): Move => arrives(generals[sender]!, generals[1 - sender]!);
const caught = (sender: number): Move => loses(generals[sender]!, generals[1 - sender]!);

/** The first messengers arrive, one in each round. */
const inTurn = (count: number): readonly Move[] =>
  Array.from({ length: count }, (_, round) => [passes(round % 2), sunset]).flat();

/** A second pair of generals follows the same plan, as run A. The verdict is about the first pair, run B. */
const twinScenario: AnyScenario = {
  ...twoGeneralsScenario,
  setup: (...settings) => {
    const setup = twoGeneralsScenario.setup(...settings);
    const twins = setup.processes.map((one) => ({ ...one, name: `${one.name} in A` }));
    return { ...setup, processes: [...setup.processes, ...twins] };
  },
};

const twinRun = (messengers: number): Omit<LessonRun, "steps"> => ({
  scenario: twinScenario,
  condition: `plan with ${messengers} messenger${messengers === 1 ? "" : "s"}`,
  parameters: { messengers },
  picture: twinPicture((messengers - 1) % 2),
});

/** All messengers arrive in both runs, except the last one of run B. */
const twinMoves = (messengers: number): readonly Move[] => {
  const sunsets = together(sunset, ...generals.map((general) => fires(`${general} in A`, "sunset")));
  return Array.from({ length: messengers }, (_, round) => {
    const sender = round % 2;
    const inA = arrives(`${generals[sender]} in A`, `${generals[1 - sender]} in A`);
    return round + 1 < messengers ? [together(inA, passes(sender)), sunsets] : [inA, caught(sender), sunsets];
  }).flat();
};

const condition = "a messenger is caught";

const attempts: readonly LessonRun[] = [
  {
    ...battlefield,
    parameters: { messengers: 1 },
    steps: [
      {
        part: "watch",
        title: "Two armies win only if both attack",
        caption:
          "Two armies camp on either side of a city. General 1 sends a messenger through enemy land: [attack at dawn]. General 2 joins only if he gets this order. It arrives, so each general [attacks], and the city falls.",
        moves: inTurn(1),
        handler: "decide",
        verdict: "holds",
      },
    ],
  },
  {
    action: "Break it: catch the messenger",
    condition,
    ...battlefield,
    parameters: { messengers: 1 },
    steps: [
      {
        part: "break",
        title: "The sender can't see that his messenger is caught",
        caption:
          "The enemy catches the messenger (×), so general 2 has no order and [stays]. General 1 [attacks] alone, and is defeated.",
        moves: [caught(0), sunset],
        handler: "decide",
        verdict: "violated",
      },
    ],
  },
  {
    action: "Try: wait for an acknowledgement",
    condition: "plan with 2 messengers",
    parameters: { messengers: 2 },
    steps: [
      {
        part: "break",
        title: "A new plan: wait for an acknowledgement",
        caption:
          "General 2 attacks if he gets [attack at dawn], and he confirms it with an acknowledgement, or [ack]. General 1 now attacks only if that ack arrives.",
        moves: inTurn(1),
        handler: "decide",
        question: {
          text: "The enemy catches the ack. What happens at dawn?",
          options: [
            { text: "Both stay", reply: "General 2 has the order, and can't see that his ack was caught." },
            { text: "General 1 attacks alone", reply: "General 1 attacks only if the ack arrives." },
            { text: "General 2 attacks alone", reply: "He has the order, but general 1 has no ack.", isRight: true },
          ],
        },
      },
      {
        part: "break",
        title: "The ack only moves the risk to the other general",
        caption:
          "The enemy catches the second messenger: [lost ack]. General 1 can't tell whether his order arrived, so he [stays]. Now it is general 2 who [attacks] alone.",
        moves: [caught(1), sunset],
        handler: "decide",
        verdict: "violated",
      },
    ],
  },
];

const proof: readonly LessonRun[] = [
  {
    action: "Try: acknowledge the ack",
    condition: "plan with 3 messengers",
    parameters: { messengers: 3 },
    picture: { ...inTurnPicture, main: "state" },
    steps: [
      {
        part: "why",
        title: "A third messenger: acknowledge the ack",
        caption:
          "Now general 2 also waits for an [ack of ack]. All three messengers arrive, and each general [attacks]. Note what general 1 knows: he sent 2 and received 1.",
        moves: inTurn(3),
        handler: "decide",
        verdict: "holds",
        question: {
          text: "Suppose the last messenger is caught. What changes in general 1's column?",
          options: [
            { text: "Nothing", reply: "He still sent 2 and received 1, so he decides the same.", isRight: true },
            { text: "He stays", reply: "He would need to learn of the loss, but no messenger comes after the last." },
          ],
        },
      },
    ],
  },
  {
    ...twinRun(3),
    action: "Catch the last messenger",
    steps: [
      {
        part: "why",
        title: "Proof, part 1: the last sender can't notice a loss",
        caption:
          "Compare two runs. In A, the last messenger arrives. In B, he is caught: [lost ack of ack]. General 1 sees exactly the same in both, so he [attacks] in both. In every plan, the last sender decides the same whether his messenger arrives or not.",
        moves: twinMoves(3),
        handler: "decide",
        story: "In run B, general 1 attacks alone.",
        verdict: "violated",
      },
    ],
  },
  {
    ...twinRun(2),
    action: "Leave out the last messenger",
    steps: [
      {
        id: "useless-messenger",
        part: "why",
        title: "Proof, part 2: a safe plan doesn't need its last messenger",
        caption:
          "The sender attacks in both runs, so in a safe plan the receiver must too. Then the last messenger changes nothing, and we can leave him out. But now the [ack] is last, and general 2 can't tell whether it arrives.",
        moves: twinMoves(2),
        handler: "decide",
        verdict: "violated",
        story: "In run B, general 2 attacks alone.",
        question: {
          text: "The shorter plan has a last messenger too. How often can we repeat the argument?",
          options: [
            { text: "Until only the order is left", reply: "The order is then the last messenger, so it goes too." },
            { text: "Until no messenger is left", reply: "It applies to any last messenger.", isRight: true },
          ],
        },
      },
    ],
  },
  {
    ...twinRun(1),
    action: "Leave out the ack too",
    steps: [
      {
        id: "useless-order",
        part: "why",
        title: "The argument repeats, down to the order itself",
        caption:
          "So a safe plan doesn't need the ack either. Now [attack at dawn] is the last messenger, and general 1 [attacks] whether it arrives or not. By the same argument, a safe plan doesn't even need the order.",
        moves: twinMoves(1),
        handler: "decide",
        story: "In run B, general 1 attacks alone.",
        verdict: "violated",
      },
    ],
  },
  {
    action: "See why no plan works",
    condition: "plan with 4 messengers",
    parameters: { messengers: 4 },
    picture: proofPicture(4),
    steps: [
      {
        part: "why",
        title: "Proof, part 3: so no plan is safe",
        caption:
          "In the end, both generals would attack without any messenger. But general 2 can't attack without an order, so the safe plan never existed: the order never becomes common knowledge. In every plan, some loss makes one general attack alone. In this one, general 2 [attacks] if only three arrive.",
        moves: [...inTurn(3), caught(1), sunset],
        handler: "decide",
        verdict: "violated",
      },
    ],
  },
];

const catching: Game = {
  turn: ({ events }) => {
    const [next, ...others] = events.filter(
      ({ kind, id }) =>
        kind === "send" && !events.some((end) => (end.kind === "deliver" || end.kind === "drop") && end.cause === id),
    );
    if (next === undefined) return null;
    const [sender, rest] = [next.node!, others.length === 0 ? [sunset] : []];
    return {
      text: `A messenger of ${generals[sender]} carries “${repeatingPicture.message!(next, [])!.text}”.`,
      options: [
        { text: "Let him pass", moves: [passes(sender), ...rest] },
        { text: "Catch him", moves: [caught(sender), ...rest] },
      ],
    };
  },
  goal: "violated",
  won: "General 2 got the order, and attacks alone. No ack reached general 1, so he stays.",
  lost: "Both generals did the same. Look at what each of them received, and try again.",
  solution: ["Catch him", "Let him pass", "Catch him", "Catch him"],
};

export const twoGeneralsLesson: Omit<Lesson, "number"> = {
  id: "two-generals",
  title: "The two generals problem",
  problem:
    "Two generals must attack together or not at all, and any messenger between them may be caught. Is there a plan that attacks when all messengers arrive, and never leaves one attacking alone?",
  rule: "The sender of the last message never knows whether it arrived, so the order never becomes common knowledge. If messages can be lost, no finite exchange guarantees that both parties act or neither does, unless their choice ignores the messages. Repeating only lowers the risk.",
  keywords: ["coordinated attack", "two armies", "common knowledge", "acknowledgement", "impossibility", "messengers"],
  scenario: twoGeneralsScenario,
  model: { network: "fair-loss" },
  terms: ["acknowledgement", "common knowledge"],
  property: attackTogether,
  playground: twoGeneralsPlayground,
  picture: inTurnPicture,
  handlers: {
    decide: {
      file: "src/course/textbook/generals/general.ts",
      anchor: "sunset(s, io) {",
      handles: ({ kind }) => kind === "timer",
    },
  },
  runs: [
    ...attempts,
    ...proof,
    {
      action: "Live with it: lower the risk",
      parameters: { protocol: "labelled messengers", messengers: 3 },
      picture: repeatingPicture,
      steps: [
        {
          part: "fix",
          title: "There is no fix, but the risk can be small",
          caption:
            "General 1 sends [attack at dawn] three times, and attacks in any case. If each messenger is caught independently with chance 1/10, he attacks alone once in 1,000 runs. Real systems retry like this, and repair rare mistakes later, for example with a refund.",
          moves: [caught(0), sunset, caught(0), sunset, passes(0), sunset],
          handler: "decide",
          verdict: "holds",
        },
      ],
    },
    {
      action: "Play: catch the messengers",
      condition: "you are the enemy",
      parameters: { protocol: "repetition until a timeout", messengers: 3 },
      picture: repeatingPicture,
      steps: [
        {
          part: "play",
          title: "Catch the messengers",
          caption:
            "For three rounds, general 1 repeats his order until he has an ack. Once general 2 has the order, he sends an ack in every round. Each attacks if any messenger reached him. Make one of them attack alone.",
          moves: [],
          game: catching,
        },
      ],
    },
  ],
};
