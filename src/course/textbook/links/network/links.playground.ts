import { type AnyProperty, property } from "../../../../tools/checkers/index.ts";
import {
  alsoChecking,
  calls,
  type Deed,
  type Goal,
  type Playground,
  type PlaygroundRun,
} from "../../../../tools/lesson-engine/index.ts";
import type { Snapshot } from "../../../../tools/simulator/index.ts";
import { loggedLinkScenario } from "../logged-link.scenario.ts";
import { perfectLinkScenario } from "../perfect-link.scenario.ts";
import { noDuplication, reliableDelivery } from "../properties.ts";
import { linkPicture } from "./links.picture.ts";
import { stubbornLinkScenario } from "./lossy-link.scenario.ts";
import { synchronousScenario } from "./timing.scenario.ts";

export const arrivesEventually = {
  id: "PL1",
  name: "Every message is delivered",
  holds: "The payment reached the bank.",
} as const;

export const onceAsNew = {
  id: "new-only-once",
  name: "No message is delivered as new twice",
  violated: "Ann sent one payment, but the bank booked it twice.",
  holds: "The bank booked the payment once.",
} as const;
const twice = noDuplication(onceAsNew.id);

/**
 * No duplication, even across restarts. Deliveries in the step of a restart don't count, because they only replay the
 * process's log.
 */
export const newOnlyOnce: AnyProperty = property<{ readonly inner: unknown; isRestarting: boolean }>({
  id: onceAsNew.id,
  kind: "safety",
  text: "No message is delivered more than once, except by the replay of a log.",
  init: (site) => ({ inner: twice.init(site), isRestarting: false }),
  on(s, event, report) {
    s.isRestarting ||= event.kind === "recover";
    if (!s.isRestarting) twice.on?.(s.inner as never, event, report);
  },
  inspect(s) {
    s.isRestarting = false;
  },
});

const delivery = reliableDelivery("PL1");
const parameters = { n: 2 };
const timers = [{ name: "stubborn.retransmit", text: "Resend now" }];

const links: { readonly [name: string]: PlaygroundRun } = {
  "fair-loss": { scenario: alsoChecking(synchronousScenario, newOnlyOnce), picture: linkPicture("fair-loss") },
  stubborn: {
    scenario: alsoChecking(stubbornLinkScenario, delivery, newOnlyOnce),
    parameters,
    picture: linkPicture("stubborn"),
    timers: [{ name: "retransmit", text: "Resend now" }],
  },
  perfect: {
    scenario: alsoChecking(perfectLinkScenario, newOnlyOnce),
    parameters,
    picture: linkPicture("perfect"),
    timers,
  },
  logged: {
    scenario: alsoChecking(loggedLinkScenario, delivery, newOnlyOnce),
    parameters,
    picture: linkPicture("logged"),
    timers,
  },
};

const countOf = ({ events }: Snapshot, kind: string): number => events.filter((one) => one.kind === kind).length;

/** Whether a copy was delivered before three were lost. */
const wasEarly = ({ events }: Snapshot): boolean =>
  events
    .filter(({ kind }) => kind === "drop" || kind === "answer")
    .slice(0, 3)
    .some(({ kind }) => kind === "answer");

const whyOnlyOnce = (snapshot: Snapshot): string => {
  if (!snapshot.isUp(1)) return "The bank is down, so it books nothing. Restart it.";
  const last = snapshot.events.findLast(({ kind }) => kind === "deliver" || kind === "crash");
  return last?.kind === "deliver" && countOf(snapshot, "deliver") > 1
    ? "The bank knows the number #0, so it drops every further copy."
    : "";
};

const pays: Deed = { kind: "request", at: "Ann" };
const restartsBank: readonly Deed[] = [
  { ...pays, says: "The bank delivers the payment, and notes its number." },
  { kind: "wait", until: "delivers" },
  { kind: "crash", at: "bank", says: "The bank crashes and restarts. Ann's link keeps resending." },
  { kind: "wait", until: 10 },
  { kind: "restart", at: "bank" },
];

const goals: readonly Goal[] = [
  {
    id: "vanish",
    title: "Lose the payment",
    text: "This is a bare fair-loss link. Let Ann pay, and make sure that the payment never arrives.",
    hint: "Touch the message while it travels, and drop it.",
    moral: "A fair-loss link promises nothing for a message that is sent only once.",
    bans: [{ verbs: ["crash"], reason: "In this goal, the bank keeps running." }],
    coach: (snapshot) => (countOf(snapshot, "answer") > 0 ? "The payment has reached the bank. Press Reset." : ""),
    blocks: "PL1",
    isAtRest: true,
    solution: { deeds: [{ ...pays, says: "Ann sends her payment once, and we drop it." }, { kind: "drop" }] },
  },
  {
    id: "outlast",
    title: "Lose three copies",
    text: "The link is now stubborn. Make it lose at least three copies of the payment, and only then let one through.",
    hint: "Drop each copy as it appears. Touch Ann to make her resend sooner.",
    moral:
      "A stubborn link outlasts any finite number of losses. But it never stops, so every further copy would be delivered too.",
    settings: { link: "stubborn" },
    reached: (snapshot) => countOf(snapshot, "answer") > 0 && !wasEarly(snapshot),
    coach: (snapshot) => {
      if (wasEarly(snapshot)) return "A copy got through too early. Press Undo or Reset.";
      const lost = countOf(snapshot, "drop");
      return `Lost so far: ${lost}.${lost < 3 ? "" : " Now let a copy reach the bank while it is running."}`;
    },
    recap: (snapshot) => `The link lost ${countOf(snapshot, "drop")} copies, and the payment still arrived.`,
    solution: {
      deeds: [
        { ...pays, says: "We drop three copies, but Ann's link keeps sending." },
        { kind: "drop" },
        { kind: "drop" },
        { kind: "drop" },
      ],
    },
  },
  {
    id: "pay-twice",
    title: "Pay twice",
    text: "The perfect link drops every copy whose number it knows. Make the bank book the payment twice anyway.",
    hint: "Where does the bank keep the numbers? Touch the bank after the first delivery.",
    moral:
      "The numbers were only in memory, so the crash erased them. The perfect link is correct only if crashed nodes stay down.",
    settings: { link: "perfect" },
    coach: whyOnlyOnce,
    breaks: onceAsNew.id,
    solution: { deeds: restartsBank },
  },
  {
    id: "logged",
    title: "Again, with a log",
    text: "The logged link writes each number to disk before it delivers. Make the bank book the payment twice.",
    hint: "Can the bank ever have delivered a payment whose number is not on its disk?",
    moral:
      "The number is on disk before the payment is delivered, so no crash can make the bank forget a delivery. Every later copy is recognized.",
    settings: { link: "logged" },
    coach: whyOnlyOnce,
    breaks: onceAsNew.id,
    isImpossible: true,
    solution: {
      deeds: [
        ...restartsBank,
        { kind: "wait", until: "drops the copy", says: "The bank has read the number from its log." },
      ],
    },
  },
];

export const linksPlayground: Playground = {
  caption:
    "Choose a link, and let Ann pay. Then drop and duplicate her messages, or crash the bank, and see how often the payment is delivered.",
  view: "diagram",
  settings: [{ kind: "choice", name: "link", text: "Link", options: Object.keys(links) }],
  run: ({ link }) => ({
    ...links[String(link)],
    model: { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" },
    properties: [arrivesEventually, onceAsNew],
    delayMs: () => 25,
    msPerSecond: 15,
    requests: [
      {
        text: "Ann pays",
        at: "Ann",
        move: calls("p0", "send", 1, "pay $10"),
        whyNot: (snapshot) =>
          countOf(snapshot, "call") > 0 ? "Ann pays only once. Press Reset for a new payment." : "",
      },
    ],
    bans: [{ verbs: ["crash"], at: ["Ann"], reason: "A link promises nothing to a sender that crashes." }],
  }),
  goals,
};
