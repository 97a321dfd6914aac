import {
  arrives,
  fires,
  type Game,
  type Lesson,
  type LessonRun,
  loses,
  type Move,
  together,
} from "../../lesson/index.ts";
import { inTurnPicture, proofPicture, repeatingPicture } from "./two-generals.picture.ts";
import { twoGeneralsScenario } from "./two-generals.scenario.ts";

const generals = ["general 1", "general 2"] as const;
const sunset = together(...generals.map((general) => fires(general, "sunset")));
const passes = (sender: number): Move => arrives(generals[sender]!, generals[1 - sender]!);
const caught = (sender: number): Move => loses(generals[sender]!, generals[1 - sender]!);

/** The first messengers arrive, one in each round. */
const inTurn = (count: number): readonly Move[] =>
  Array.from({ length: count }, (_, round) => [passes(round % 2), sunset]).flat();

const condition = "a messenger is caught";

const attempts: readonly LessonRun[] = [
  {
    parameters: { messengers: 1 },
    steps: [
      {
        part: "watch",
        title: "Two armies win only if both attack",
        caption:
          "General 1 sends a messenger through enemy land: [attack at dawn]. General 2 joins only if he gets this order. It arrives, so each general [attacks], and they win.",
        moves: inTurn(1),
        handler: "decide",
        verdict: "holds",
      },
    ],
  },
  {
    action: "Break it: catch the messenger",
    condition,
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
          "General 2 attacks if he gets [attack at dawn], and he confirms it with an [ack]. General 1 now attacks only if that ack arrives.",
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
        caption: "After the [lost ack], general 1 [stays]. Now it is general 2 who [attacks] alone.",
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
    action: "Catch the last messenger",
    condition: "plan with 3 messengers",
    parameters: { messengers: 3 },
    steps: [
      {
        part: "why",
        title: "The last sender never learns whether he got through",
        caption:
          "Despite the [lost ack of ack], general 1 knows exactly the same: he sent 2 and received 1. So he [attacks] again, but general 2 [stays]. Every plan has such a last messenger.",
        moves: [...inTurn(2), caught(0), sunset],
        handler: "decide",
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
        title: "No plan works, however long it is",
        caption:
          "In any useful plan, both attack if all arrive, and general 2 stays if none does. From row to row one more messenger is missing, and his sender can't notice it in time. So the generals can't switch together: in some row, one [attacks] alone.",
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
  lost: "The generals did the same. To win, at least one order must reach general 2, and no ack may reach general 1.",
  solution: ["Catch him", "Let him pass", "Catch him", "Catch him"],
};

export const twoGeneralsLesson: Omit<Lesson, "number"> = {
  id: "two-generals",
  title: "The two generals problem",
  problem:
    "Two generals must attack together or not at all, and any messenger between them may be caught. Is there a plan that attacks when all messengers arrive, and never leaves one attacking alone?",
  rule: "The sender of the last message never knows whether it arrived. So if messages can be lost, no finite exchange guarantees that both parties act or neither does, unless they never act. Repeating only lowers the risk.",
  keywords: ["coordinated attack", "two armies", "common knowledge", "acknowledgement", "impossibility", "messengers"],
  scenario: twoGeneralsScenario,
  model: { network: "fair-loss" },
  property: { id: "TG1", name: "Both attack, or neither does" },
  picture: inTurnPicture,
  handlers: {
    decide: {
      file: "src/textbook/generals/general.ts",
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
            "General 1 sends [attack at dawn] three times, and attacks in any case. If each is caught with chance 1/10, independently, he is alone 1 time in 1,000. Real systems retry like this, and repair the rest later, as with a refund.",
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
