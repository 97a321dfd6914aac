import type { Deed, Goal, Playground } from "../../../tools/lesson-engine/index.ts";
import type { Snapshot } from "../../../tools/simulator/index.ts";
import { attackersOf, decisionsOf, inTurnPicture, repeatingPicture } from "./two-generals.picture.ts";

const inTurn = "acknowledge each messenger";
const repeating = "repeat the order";

export const attackTogether = {
  id: "TG1",
  name: "Both attack, or neither does",
  violated: "One general attacked alone, and was defeated.",
  holds: "Both generals did the same.",
} as const;

const whyNoWin = (snapshot: Snapshot): string => {
  if (decisionsOf(snapshot).length < 2)
    return snapshot.nowMs === 0 ? "Touch a messenger, and drop him to catch him." : "";
  const attackers = attackersOf(snapshot).length;
  if (attackers === 1) return `General ${attackersOf(snapshot)[0]! + 1} attacked alone. Press Reset.`;
  return `Both generals ${attackers === 2 ? "attacked, because you caught no messenger" : "stayed"}. Press Reset.`;
};

const catches = (message: string, says: string): Deed => ({ kind: "drop", message, says });
const lets = (says: string): Deed => ({ kind: "wait", until: 1, says });

const goals: readonly Goal[] = [
  {
    id: "alone",
    title: "One attacks alone",
    text: "The plan has an order and an ack. Catch a messenger, so that one general attacks alone.",
    hint: "If you catch the order, both stay. Let it pass.",
    moral:
      "General 2 could not see that his ack was caught. For him, this run looks like the one in which both attack.",
    settings: { messengers: 2 },
    breaks: "TG1",
    coach: whyNoWin,
    solution: { deeds: [lets("The order gets through."), catches("ack", "We wait for the ack, and catch it.")] },
  },
  {
    id: "choose",
    title: "Defeat general 1",
    text: "Choose a plan with at least four messengers, and make general 1 attack alone.",
    hint: "Only the last messenger is worth catching. In which plans does general 1 send him?",
    moral:
      "The sender of the last messenger always bears the risk. One more ack does not remove it, but hands it to the other general.",
    settings: { messengers: 4 },
    unlocks: ["messengers"],
    breaks: "TG1",
    reached: (snapshot, { messengers }) => Number(messengers) >= 4 && attackersOf(snapshot).includes(0),
    coach: (snapshot, { messengers }) => {
      if (Number(messengers) < 4) return "This plan has fewer than four messengers.";
      return attackersOf(snapshot).join() === "1" ? "That was general 2. Try another number." : whyNoWin(snapshot);
    },
    solution: {
      settings: { messengers: 5 },
      deeds: [catches("4th ack", "With five messengers, general 1 sends the last one. We catch only him.")],
    },
  },
  {
    id: "repeat",
    title: "Beat the repeats",
    text: "General 1 sends his order four times, and attacks in any case. Make him attack alone.",
    hint: "One order is enough for general 2.",
    moral:
      "You had to catch all four. If each is caught independently with chance 1/10, that happens once in 10,000 runs. The risk is small, but not zero.",
    settings: { plan: repeating, messengers: 4 },
    breaks: "TG1",
    coach: (snapshot) =>
      snapshot.events.some(({ kind }) => kind === "deliver") ? "General 2 has the order. Press Reset." : "",
    solution: { deeds: [1, 2, 3, 4].map((count) => catches("attack", `We catch messenger ${count} of 4.`)) },
  },
  {
    id: "enough",
    title: "Enough acks",
    text: "Choose the number of messengers so that both generals attack, although you catch the last one.",
    hint: "Why does the plan have its last messenger? What does his receiver do without him?",
    moral:
      "The receiver waits for the last messenger, so he stays. If he attacked anyway, that messenger would be useless, and the one before would become the last. No number is enough.",
    unlocks: ["messengers"],
    reached: (snapshot) => attackersOf(snapshot).length === 2 && snapshot.events.some(({ kind }) => kind === "drop"),
    coach: whyNoWin,
    isImpossible: true,
    solution: {
      settings: { messengers: 6 },
      deeds: [
        { kind: "deliver", message: "attack", says: "We let five messengers through." },
        { kind: "deliver", message: "ack" },
        catches("5th ack", "We wait for the sixth, and catch only him."),
        { kind: "wait", until: "stays", says: "General 1 still lacks the ack that he waits for." },
      ],
    },
  },
];

export const twoGeneralsPlayground: Playground = {
  caption:
    "You are the enemy. Choose the generals' plan and its number of messengers. One messenger leaves in each round: drop him to catch him.",
  view: "diagram",
  settings: [
    { kind: "slider", name: "messengers", text: "Messengers", min: 1, max: 6, initial: 3 },
    { kind: "choice", name: "plan", text: "Plan", options: [inTurn, repeating] },
  ],
  run: ({ messengers, plan }) => ({
    parameters: {
      messengers: Number(messengers),
      protocol: plan === inTurn ? "messengers in turn" : "labelled messengers",
    },
    picture: plan === inTurn ? inTurnPicture : repeatingPicture,
    delayMs: () => 10,
    timers: [{ name: "sunset", text: "End the round" }],
    face: (lane, snapshot) => {
      const decision = decisionsOf(snapshot).find(({ node }) => node === lane);
      return decision === undefined ? null : { text: decision.name! };
    },
    bans: [{ verbs: ["crash", "duplicate"], reason: "The enemy can only catch messengers." }],
  }),
  goals,
};
