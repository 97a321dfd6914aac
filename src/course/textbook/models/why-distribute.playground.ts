import type { TraceEvent } from "../../../model/index.ts";
import {
  calls,
  type Deed,
  type Goal,
  type Playground,
  type PlaygroundRun,
} from "../../../tools/lesson-engine/index.ts";
import type { Snapshot } from "../../../tools/simulator/index.ts";
import { countCalls } from "../count-calls.playground.ts";
import { aCrowd, rushGoal, rushOf } from "./rush.playground.ts";
import { cityOf, faceOf, lastQuestionOf, priceOf, worldPicture } from "./shop.picture.ts";
import { budgetMs, farMs, nearMs } from "./shop.setup.ts";
import { initialPrice } from "./shop.ts";

export const isAnswered = {
  id: "TERM",
  name: "Every question gets an answer",
} as const;

export const isFresh = {
  id: "FRESH",
  name: "After a change is done, no customer sees the old price",
  violated: "Ann's change was done, but a later question still got the old price.",
  holds: "Bob saw the new price.",
} as const;

const whyBusy =
  (...names: readonly string[]) =>
  (snapshot: Snapshot): string => {
    const isBusy = (name: string) =>
      snapshot.state<{ readonly pending: unknown }>(snapshot.names.indexOf(name), "").pending !== null;
    const busy = names.find(isBusy);
    return busy === undefined ? "" : `${busy} is still waiting for an answer.`;
  };

const nextPrice = (snapshot: Snapshot): number => initialPrice + 1 + countCalls(snapshot, "raise");

const isAnsweredAfterCrash = (snapshot: Snapshot): boolean => {
  const crash = snapshot.events.find(({ kind, node }) => kind === "crash" && node === 1);
  const question = lastQuestionOf(0, snapshot);
  return crash !== undefined && question?.answer !== undefined && question.asked.id > crash.id;
};

const isQuick = (name: string, snapshot: Snapshot): boolean => {
  const question = lastQuestionOf(snapshot.names.indexOf(name), snapshot);
  return question?.answer !== undefined && question.tookMs <= budgetMs;
};

/** Whether Bob's latest answer is below a price that was confirmed before he asked. */
const isStaleForBob = (snapshot: Snapshot): boolean => {
  const { asked, answer } = lastQuestionOf(snapshot.names.indexOf("Bob"), snapshot) ?? {};
  const isNewer = (one: TraceEvent): boolean => one.id < asked!.id && priceOf(one) > priceOf(answer!);
  return (
    answer !== undefined &&
    snapshot.events.some((one) => one.kind === "answer" && one.name === "raised" && isNewer(one))
  );
};

const press = (text: string, says: string): Deed => ({ kind: "request", text, says });
const staleTask = "Let Ann raise the price. When she is done, let Bob ask, and make him see the old price.";

const goals: readonly Goal[] = [
  {
    id: "survive",
    title: "Survive a crash",
    text: "Add a second server. Then crash server 1, let Ann ask, and get her an answer.",
    hint: "Move the slider to two servers. Touch server 1 to crash it, press “Ann asks”, and wait for her timeout.",
    moral: "Ann got her answer from server 2. A second server turned an outage into a delay: that is fault tolerance.",
    unlocks: ["servers"],
    reached: isAnsweredAfterCrash,
    coach: (snapshot, { servers }) => {
      const { isUp } = snapshot;
      if (servers === 1) return isUp(1) ? "First move the slider “Servers” to 2." : "No server is left. Choose two.";
      if (!isUp(2)) return "Ann will need server 2. Press Reset, and crash only server 1.";
      if (isUp(1)) return "Now touch server 1, and crash it.";
      return whyBusy("Ann")(snapshot) || "Now press “Ann asks”.";
    },
    solution: {
      settings: { servers: 2 },
      deeds: [
        { kind: "crash", at: "server 1", says: "There are two servers, and we crash the first." },
        press("Ann asks", "Ann gets no answer from server 1, so she tries server 2."),
      ],
    },
  },
  rushGoal,
  {
    id: "beat-light",
    title: "Fast from afar",
    text: `There is one server, in Frankfurt. Get Bob, in Sydney, an answer within ${budgetMs} ms.`,
    hint: "How long do the question and the answer travel, even if the server has nothing else to do?",
    moral: `Light in a fibre needs ${farMs} ms each way, so even an infinitely fast server would be too slow. Only a server near Bob can help.`,
    reached: (snapshot) => isQuick("Bob", snapshot),
    coach: (snapshot) => {
      const question = lastQuestionOf(snapshot.names.indexOf("Bob"), snapshot);
      return question?.answer === undefined ? "" : `That took ${question.tookMs} ms. Could any of it be saved?`;
    },
    isImpossible: true,
    solution: {
      deeds: [press("Bob asks", "Nothing goes wrong, and the server is idle."), { kind: "wait", until: "sees" }],
    },
  },
  {
    id: "old-price",
    title: "The old price",
    text: `There are two servers, and server 1 confirms a change at once. ${staleTask}`,
    hint: "Touch the copy that travels to server 2, and hold it back or drop it.",
    moral:
      "Bob's answer came from a server that did not have the change yet. As soon as there are two copies, they can disagree.",
    settings: { servers: 2, waits: false },
    isPaused: true,
    breaks: "FRESH",
    reached: isStaleForBob,
    coach: (snapshot) => {
      const change = lastQuestionOf(0, snapshot, ["raise"]);
      const question = lastQuestionOf(3, snapshot);
      if (change === undefined || question?.answer === undefined || question.asked.id < change.asked.id) return "";
      return question.asked.id < (change.answer?.id ?? Number.POSITIVE_INFINITY)
        ? "Bob asked before Ann was done, so either price is right. Let him ask later."
        : "Bob's server already had the new price. Raise it again, keep the copy from that server, and let Bob ask when Ann is done.";
    },
    solution: {
      deeds: [
        press("Ann raises the price", "Ann raises the price, but we hold the copy back."),
        { kind: "hold", message: "copy" },
        { kind: "wait", until: "is done" },
        press("Bob asks", "Ann is done. Bob asks server 2, which still has the old price."),
      ],
    },
  },
  {
    id: "stuck",
    title: "The price of waiting",
    text: "Now a change is confirmed only when both servers have it. Crash a server. Then let Ann raise the price, and get her change done.",
    hint: "Whose “ok” does the remaining server wait for?",
    moral:
      "The remaining server waits forever for the other's “ok”. Waiting prevents old prices, but one crash now blocks every change. Later lessons solve this with three servers and majorities.",
    settings: { servers: 2 },
    reached: ({ events }) => {
      const crash = events.findIndex(({ kind }) => kind === "crash");
      const raise = events.findIndex(({ kind, name }, at) => at > crash && kind === "call" && name === "raise");
      return (
        crash >= 0 && raise >= 0 && events.slice(raise).some(({ kind, name }) => kind === "answer" && name === "raised")
      );
    },
    coach: (snapshot) => {
      const change = lastQuestionOf(0, snapshot, ["raise"]);
      if (change === undefined) return "";
      if (!snapshot.isUp(1) && !snapshot.isUp(2)) return "No server is left. Press Undo, and crash only one.";
      if (change.answer !== undefined)
        return "That change began before any crash. Raise the price while a server is down.";
      return snapshot.isUp(1) && snapshot.isUp(2) ? "" : "Ann is waiting. Who could send the missing “ok”?";
    },
    isImpossible: true,
    solution: {
      deeds: [
        { kind: "crash", at: "server 2", says: "Server 2 crashes." },
        press("Ann raises the price", "Server 1 sends its copy, and waits for an “ok” that never comes."),
        { kind: "wait", until: 100 },
        { kind: "time out", at: "Ann", says: "Ann tries server 2, but it is down." },
        { kind: "wait", until: 90 },
      ],
    },
  },
];

const shopOf = (servers: number, waits: boolean): PlaygroundRun => ({
  parameters: { servers, waits },
  picture: worldPicture,
  properties: [isAnswered, isFresh],
  delayMs: (from, to) => (cityOf(from) === cityOf(to) ? nearMs : farMs),
  msPerSecond: 35,
  face: faceOf,
  clients: ["Ann", "Bob"],
  requests: [
    { text: "Ann asks", at: "Ann", move: calls("Ann", "ask"), whyNot: whyBusy("Ann") },
    { text: "Bob asks", at: "Bob", move: calls("Bob", "ask"), whyNot: whyBusy("Bob") },
    {
      text: "Ann raises the price",
      at: "Ann",
      move: (snapshot) => calls("Ann", "raise", nextPrice(snapshot)),
      whyNot: whyBusy("Ann"),
    },
  ],
  timers: [{ name: "timeout", text: "Time out now" }],
  bans: [
    { verbs: ["crash"], at: ["Ann", "Bob"], reason: "In this lesson, only servers crash." },
    { verbs: ["deliver"], reason: "No message can travel faster than light." },
  ],
});

export const whyDistributePlayground: Playground = {
  caption:
    "Now it is your shop. Ann and server 1 are in Frankfurt, and Bob and server 2 in Sydney. Press a button to make a request. Touch a server to crash it, or a message to lose it.",
  isLive: true,
  settings: [
    { kind: "slider", name: "servers", text: "Servers", min: 1, max: 2, initial: 1 },
    { kind: "choice", name: "customers", text: "Customers", options: ["Ann and Bob", aCrowd] },
    {
      kind: "slider",
      name: "load",
      text: "Load of the crowd",
      min: 10,
      max: 50,
      step: 10,
      initial: 20,
      unit: "per second",
    },
    { kind: "rule", name: "waits", text: "Confirm a change only when every server has it" },
  ],
  run: ({ servers, customers, load, waits }) =>
    customers === aCrowd ? rushOf(Number(servers), Number(load)) : shopOf(Number(servers), waits === true),
  goals,
};
