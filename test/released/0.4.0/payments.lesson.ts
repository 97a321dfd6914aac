import {
  allArrive,
  arrives,
  arrivesAgain,
  at,
  calls,
  crashes,
  cutsOff,
  drains,
  fires,
  heals,
  injects,
  type Lesson,
  loses,
  type Picture,
  type Playground,
  starts,
  summary,
  together,
} from "quorate/lesson";
import { findScenario } from "quorate/scenarios";
import type { Snapshot } from "quorate/simulate";
import { type Message, payments, type State } from "./payments.ts";

const lanes = ["Bank", "Ann", "Bob", "Cy"];
const once = { id: "Once", name: "No order is charged twice", violated: "Ann pays twice." };
const countOf = (name: string, { events }: Snapshot): number =>
  events.filter((event) => event.kind === "answer" && event.name === name).length;

/** Its goals select messages by their default labels, and by a label of the scenario. */
const paymentsPlayground: Playground = {
  caption: "Ann and Bob pay, and you are the network.",
  view: "ring",
  settings: [
    { kind: "slider", name: "payers", text: "Payers", min: 2, max: 3, initial: 2 },
    { kind: "slider", name: "amount", text: "Ann's amount", min: 1, max: 3, initial: 2, atMost: "payers" },
    { kind: "slider", name: "delay", text: "Delay", min: 4, max: 20, step: 4, initial: 8, unit: "ms", isLive: true },
    { kind: "choice", name: "network", text: "The network", options: ["loses", "forges"] },
    { kind: "rule", name: "deduplicates", text: "The bank recognizes a retry" },
  ],
  run: ({ payers, amount, delay, network, deduplicates }) => ({
    parameters: { payers: Number(payers), deduplicates: deduplicates === true },
    model: { network: network === "forges" ? "arbitrary" : "fair-loss" },
    picture: { lanes: lanes.slice(0, Number(payers) + 1) },
    properties: [once, { id: "Amount", name: "The amount is right" }, { id: "Receipt", name: "Receipts arrive" }],
    requests: [
      { text: "Pay", at: "Ann", move: calls("ann", "pay", amount) },
      { text: "Pay", at: "Bob", move: (snapshot) => calls("bob", "pay", 10 + countOf("charged", snapshot)) },
      {
        text: "Both pay",
        at: "Ann",
        move: together(calls("ann", "pay", 7), calls("bob", "pay", 8)),
        whyNot: (snapshot) => (snapshot.isUp(2) ? "" : "Bob is down."),
      },
      { text: "Pause the bank", at: "Bank", move: injects({ kind: "pause", node: 0 }, 30) },
      { text: "Heal", at: "Bank", move: heals() },
      { text: "Wake Bob", at: "Bank", move: starts("bob"), whyNot: ({ isUp }) => (isUp(2) ? "Bob is up." : "") },
    ],
    timers: [{ name: "retry", text: "Retry now", at: ["Ann", "Bob"] }],
    bans: [{ verbs: ["crash"], at: ["Ann"], reason: "Ann's phone is reliable." }],
    lies: ({ data }) =>
      (data as Message).kind === "pay" ? [{ text: "Ask for 99", message: { ...(data as Message), amount: 99 } }] : [],
    delayMs: (from) => Number(delay) + from,
    msPerSecond: 10,
    timeoutSpread: 0.5,
    clients: ["Ann", "Bob"],
    face: (lane, snapshot) => (lane === 0 ? { text: `${countOf("charged", snapshot)}` } : null),
    strip: (lane, { isUp, state }) =>
      isUp(lane) ? [{ text: `${state<State>(lane, "").orders % 100}`, isFilled: true }] : [],
    details: ({ data }) => `Order ${(data as Message).order}`,
  }),
  goals: [
    {
      id: "retry",
      title: "Lose the receipt",
      text: "Make Ann pay twice.",
      hint: "Ann retries until she has a receipt.",
      moral: "Ann can't tell a lost request from a lost receipt.",
      unlocks: ["deduplicates"],
      breaks: "Once",
      coach: (_snapshot, { deduplicates }) => (deduplicates ? "Switch the rule off first." : ""),
      solution: {
        settings: { deduplicates: false },
        deeds: [
          { kind: "request", at: "Ann", text: "Pay", says: "Ann pays." },
          { kind: "deliver", message: "pay(order 1, amount 2)" },
          { kind: "drop", message: "receipt #1", from: "Bank", to: "Ann", says: "The receipt is lost." },
          { kind: "time out", at: "Ann", text: "Retry now" },
        ],
      },
    },
    {
      id: "copy",
      title: "Copy the request",
      text: "Make the bank charge an order twice, although it recognizes a retry.",
      hint: "Try a crash.",
      moral: "The bank keeps its charges on its disk.",
      breaks: "Once",
      isImpossible: true,
      opening: [{ kind: "move", move: calls("ann", "pay", 3) }],
      solution: {
        deeds: [
          { kind: "duplicate", message: "pay" },
          { kind: "hold", message: "pay" },
          { kind: "wait", until: "charged" },
          { kind: "crash", at: "Bank" },
          { kind: "restart", at: "Bank" },
          { kind: "release", to: "Bank" },
          { kind: "wait", until: 30 },
        ],
      },
    },
    {
      id: "overtake",
      title: "Bob first",
      text: "Both pay. Let the bank charge Bob first, and let both get their receipts.",
      hint: "Delay Ann's request.",
      moral: "Links keep no order among senders.",
      isAtRest: true,
      bans: [{ verbs: ["drop", "hold"], reason: "Only delays are allowed." }],
      reached: ({ events }) => {
        const payers = events.flatMap(({ kind, name, data }) =>
          kind === "answer" && name === "charged" ? (data as number[])[0]! : [],
        );
        return payers.join() === "2,1";
      },
      solution: {
        deeds: [
          { kind: "request", text: "Both pay" },
          { kind: "delay", from: "Ann" },
          { kind: "wait", until: (snapshot) => countOf("charged", snapshot) === 2 },
          { kind: "deliver", message: "receipt", isForAll: true },
        ],
      },
    },
    {
      id: "partition",
      title: "Pay through a partition",
      text: "The bank is cut off, and Bob is down. Get three receipts.",
      hint: "Payers retry.",
      moral: "Retries outlast a partition.",
      settings: { payers: 3, amount: 3 },
      opening: [
        { kind: "cut off", at: "Bank" },
        { kind: "crash", at: "Bob" },
        { kind: "move", move: calls("cy", "pay", 4) },
      ],
      reached: (snapshot) => countOf("paid", snapshot) === 3,
      solution: {
        deeds: [
          { kind: "request", text: "Wake Bob" },
          { kind: "request", text: "Heal" },
          { kind: "cut off", at: "Ann" },
          { kind: "request", text: "Both pay" },
          { kind: "request", text: "Pause the bank" },
          { kind: "wait", until: 50 },
          { kind: "reconnect", at: "Ann" },
        ],
      },
    },
    {
      id: "block",
      title: "No receipt",
      text: "Leave both payers waiting, without holding a message back.",
      hint: "There is only one bank.",
      moral: "A single bank is a single point of failure.",
      blocks: "Receipt",
      reached: ({ isUp }) => !isUp(0),
      solution: {
        deeds: [
          { kind: "request", text: "Both pay" },
          { kind: "duplicate", message: "pay(order 1, amount 8)" },
          { kind: "drop", message: "pay", isForAll: true },
          { kind: "crash", at: "Bank" },
        ],
      },
    },
    {
      id: "forge",
      title: "Forge the amount",
      text: "Make the bank charge 99.",
      hint: "Change a request on its way.",
      moral: "The requests are not signed.",
      settings: { network: "forges" },
      breaks: "Amount",
      solution: {
        deeds: [
          { kind: "request", at: "Bob" },
          { kind: "lie", from: "Bob", message: "pay(order 1, amount 10)", text: "Ask for 99" },
        ],
      },
    },
  ],
};

export const paymentsLesson: Lesson = {
  id: "payments",
  number: 1,
  title: "Pay once",
  problem: "A payer retries until it has a receipt. Does it pay twice?",
  rule: "A server must recognize a retry.",
  scenario: payments,
  property: once,
  ring: { timer: "retry", clients: ["ann", "bob"] },
  runs: [
    {
      steps: [
        {
          part: "watch",
          title: "A retry",
          caption: "Ann sends [pay(order 1, amount 5)] again after the [lost receipt #1].",
          moves: [
            calls("ann", "pay", 5),
            arrives("ann", "bank", { kind: "pay" }),
            loses("bank", "ann"),
            fires("ann", "retry"),
            summary("the retry is answered", drains()),
          ],
          verdict: "holds",
        },
        {
          id: "faults",
          part: "watch",
          title: "Other faults",
          caption: "Bob's [pay(order 1, amount 6)] survives a partition and a crash.",
          moves: [
            at(300, cutsOff("ann")),
            calls("bob", "pay", 6),
            heals(),
            crashes("bank"),
            starts("bank"),
            allArrive({ to: "bank" }),
          ],
          verdict: "holds",
        },
      ],
    },
    {
      action: "Break it: forget the orders",
      condition: "the bank recognizes no retry",
      parameters: { deduplicates: false },
      steps: [
        {
          part: "break",
          title: "A duplicate",
          caption: "The network delivers [pay(order 1, amount 5)] twice.",
          moves: [calls("ann", "pay", 5), arrives("ann", "bank"), arrivesAgain("ann", "bank")],
          verdict: "violated",
        },
      ],
    },
  ],
  playground: paymentsPlayground,
};

/** The same lesson with the default playground. */
export const plainLesson: Lesson = (({ playground: _playground, ...lesson }) => ({
  ...lesson,
  id: "plain-payments",
  number: 2,
}))(paymentsLesson);

const generalsPicture: Picture = {
  lanes: ["Commander", "Ann", "Bob", "Cy"],
  message: ({ node, peer, data }) => {
    const { value } = data as { readonly value: string };
    return node !== 0 && peer === 3 ? null : { text: `${node === 0 ? "order" : "report"} ${value}`, tone: "blue" };
  },
  event: ({ kind, data }) => (kind === "answer" ? { text: `obeys ${(data as string[])[0]}`, tone: "blue" } : null),
};

/** A scenario of the lab, with traitors, a live clock, and a picture that labels and hides messages. */
export const traitorsLesson: Lesson = {
  id: "traitors",
  number: 3,
  title: "Two traitors",
  problem: "Four generals outvote one traitor. What about two?",
  rule: "Tolerating f traitors takes 3f + 1 generals.",
  scenario: findScenario("byzantine/oral-messages")!,
  parameters: { n: 4 },
  property: { id: "IC1", name: "All loyal lieutenants do the same" },
  picture: generalsPicture,
  runs: [
    {
      steps: [
        {
          part: "watch",
          title: "The order",
          caption: "The commander sends [order attack].",
          moves: [calls("g1", "order", "attack"), allArrive()],
        },
      ],
    },
  ],
  playground: {
    caption: "You are the commander and Cy.",
    view: "diagram",
    isLive: true,
    run: () => ({
      lies: ({ data }) =>
        ["attack", "retreat"].map((value) => ({
          text: `Always say ${value}`,
          message: { ...(data as object), value },
          isLasting: true,
        })),
      opening: [
        { kind: "move", move: injects({ kind: "byzantine", node: 0, behaviour: "arbitrary" }) },
        { kind: "move", move: injects({ kind: "byzantine", node: 3, behaviour: "arbitrary" }) },
        { kind: "move", move: calls("g1", "order", "attack") },
      ],
    }),
    goals: [
      {
        id: "split",
        title: "Split them",
        text: "Make Ann retreat and Bob attack.",
        hint: "Both traitors must tell Ann the same.",
        moral: "Two traitors outvote Bob's report.",
        isPaused: true,
        breaks: "IC1",
        solution: { deeds: [{ kind: "lie", message: "order", to: "Ann", text: "Always say retreat" }] },
      },
    ],
  },
};

/** A rule that enables a known bug, and a timer that fires only by hand. */
export const promisesLesson: Lesson = {
  id: "promises",
  number: 4,
  title: "Adopt the accepted value",
  problem: "A second proposer arrives after a value is chosen. What may it propose?",
  rule: "A proposer adopts the value that was accepted last.",
  scenario: findScenario("consensus/paxos")!,
  property: { id: "C4", name: "No two processes decide differently" },
  runs: [
    { steps: [{ part: "watch", title: "A proposal", caption: "p0 proposes.", moves: [calls("p0", "propose", 1)] }] },
  ],
  playground: {
    caption: "Two processes propose.",
    settings: [{ kind: "rule", name: "adopts", text: "Adopt the accepted value", bug: "own-value" }],
    run: () => ({
      requests: ["p0", "p2"].map((name) => ({ text: "Propose", at: name, move: calls(name, "propose", name) })),
      timers: [{ name: "proposer.retry", text: "Try again", isManual: true }],
    }),
    goals: [
      {
        id: "two-values",
        title: "Two values",
        text: "Make p0 and p2 decide differently.",
        hint: "Keep p2 ignorant of the first decision.",
        moral: "The second proposer must adopt the accepted value.",
        settings: { adopts: false },
        breaks: "C4",
        solution: {
          deeds: [
            { kind: "cut off", at: "p2" },
            { kind: "request", at: "p0" },
            { kind: "time out", at: "p0" },
            { kind: "wait", until: "decide" },
            { kind: "request", at: "p2" },
            { kind: "reconnect" },
            { kind: "time out", at: "p2" },
          ],
        },
      },
    ],
  },
};
