import type { NodeId } from "../../../model/index.ts";
import {
  calls,
  type Deed,
  type Goal,
  injects,
  isTraitor,
  type Picture,
  type Playground,
} from "../../../tools/lesson-engine/index.ts";
import type { Snapshot } from "../../../tools/simulator/index.ts";
import { cellOf, decisionOf, heardBy, names, toneOf, votesFace, votesView } from "./byzantine-generals.picture.ts";
import { commander, orders } from "./council.setup.ts";
import type { Oral } from "./oral-messages.ts";

const loyal = "loyal";
const disloyal = "a traitor";

/** Among more generals than this, the reports of all to all would hide each other. */
const fullyDrawnMax = 4;

const pictureOf = (n: number, traitors: readonly NodeId[]): Picture => ({
  lanes: names.slice(0, n),
  place: () => ({ as: "general" }),
  legend: `You speak for the red generals. “2 : 1” is two votes to attack and one to retreat. A missing message counts as “retreat”, and so does a tie. Not drawn: reports to a traitor${n > fullyDrawnMax ? ", and reports of loyal lieutenants" : ""}.`,
  message: ({ node = 0, peer = 0, data }) => {
    const { value } = data as Oral<string>;
    if (node === commander) return { text: value, tone: toneOf(value) };
    if (traitors.includes(peer) || (n > fullyDrawnMax && !traitors.includes(node))) return null;
    return { text: `he said ${value}`, tone: toneOf(value) };
  },
  event: ({ kind, node = 0, data }) => {
    if (kind !== "answer" || traitors.includes(node)) return null;
    const [order] = data as [string];
    return { text: `${order}s`, tone: toneOf(order) };
  },
  role: (node, snapshot) => {
    if (traitors.includes(node)) return { text: "traitor (you)", tone: "bad" };
    const decision = decisionOf(node, snapshot);
    return decision === undefined ? { text: "loyal" } : cellOf(decision, "s");
  },
  views: (snapshot) =>
    [votesView(snapshot, traitors, (to, from) => cellOf(heardBy(to, from, snapshot)))].filter(
      ({ columns }) => columns.length > 0,
    ),
});

const says = (from: string, to: string, order: string): Deed => ({ kind: "lie", from, to, text: `Say “${order}”` });

const hasOwnMessage = ({ events }: Snapshot): boolean => {
  const ended = new Set(events.flatMap(({ kind, cause }) => (kind === "deliver" || kind === "drop" ? cause! : [])));
  return events.some(({ kind, id, node }) => kind === "send" && !ended.has(id) && isTraitor(node, events));
};

/** Gives the advice for the present round while a traitor's message can still be changed, and then the outcome. */
const coaching =
  (...rounds: readonly string[]) =>
  (snapshot: Snapshot): string => {
    const { events, state } = snapshot;
    const lieutenants = [...snapshot.names.keys()].filter((node) => node !== commander);
    const [decision] = lieutenants.flatMap((node) =>
      isTraitor(node, events) ? [] : (decisionOf(node, snapshot) ?? []),
    );
    if (decision !== undefined) return `Every loyal lieutenant ${decision}s. Undo or reset to try other lies.`;
    const { round } = state<{ readonly round: number }>(1, "");
    if (hasOwnMessage(snapshot)) return rounds[round] ?? "";
    return round === 0 && lieutenants.some((node) => isTraitor(node, events))
      ? "Round 1: you have nothing to change now. Your turn comes in round 2."
      : "No message of yours is on its way any more. Play on to the decisions, or go back.";
  };

const goals: readonly Goal[] = [
  {
    id: "two-orders",
    title: "Give two orders",
    text: "You are the commander, and your lieutenants don't report to each other. Make one attack and the other retreat.",
    hint: "Touch one of your two messages, and change it. Then press Play.",
    moral:
      "A lieutenant who only listens to the commander can't notice that the other heard something else. That is why they report to each other.",
    settings: { generals: 3, reports: false },
    coach: coaching("Touch one of your messages to change it."),
    breaks: "IC1",
    solution: { deeds: [{ ...says("commander", "Bob", "retreat"), says: "Ann gets “attack”, and Bob “retreat”." }] },
  },
  {
    id: "three",
    title: "Beat three generals",
    text: "The lieutenants report to each other. The loyal commander orders an attack, and you are Bob. Make Ann disobey.",
    hint: "Press Play. When round 2 begins, change your report to Ann.",
    moral:
      "Ann counted one vote for attack and one against. (A missing report counts as “retreat” too.) She would have counted the same if the commander were the traitor and you were loyal. With three generals, no rule is right in both cases.",
    settings: { generals: 3, commander: loyal },
    coach: coaching("", "Round 2: touch your report to Ann."),
    breaks: "IC2",
    solution: { deeds: [{ ...says("Bob", "Ann", "retreat"), says: "In round 2, Bob lies about the order." }] },
  },
  {
    id: "four",
    title: "Beat four generals",
    text: "There are four generals, and you are the only traitor: the commander or Cem, as you like. Make two loyal lieutenants act differently.",
    hint: "After each attempt, compare the columns of the table.",
    moral:
      "If you are the commander, all three lieutenants report honestly, so all count the same three votes. If you are Cem, two honest voices outvote yours. Four generals withstand one traitor.",
    unlocks: ["commander"],
    coach: coaching("Round 1: change some of your orders.", "Round 2: change some of your reports."),
    breaks: "IC1",
    isImpossible: true,
    solution: {
      deeds: [
        { ...says("commander", "Ann", "retreat"), says: "Only Ann is told to retreat." },
        { kind: "wait", until: 16 },
        { kind: "wait", until: "attacks", says: "The reports give every lieutenant the same three votes." },
      ],
    },
  },
  {
    id: "seven",
    title: "Beat seven generals",
    text: "You are both the commander and Fay. Seven generals are 3f + 1 for two traitors, but they use only one round of reports. Make two loyal lieutenants act differently.",
    hint: "Each lieutenant counts six votes, and needs four to attack. Tell exactly three loyal ones to attack. Then Fay's report tips the scale.",
    moral:
      "What Fay said or withheld in the last round, no lieutenant could compare with what the others heard. To withstand two traitors, seven generals also need a second round of reports.",
    settings: { generals: 7, traitors: 2 },
    coach: coaching("Round 1: change some of the commander's orders.", "Round 2: change some of Fay's reports."),
    breaks: "IC1",
    solution: {
      deeds: [
        { ...says("commander", "Dee", "retreat"), says: "Three loyal lieutenants hear “attack”, and two “retreat”." },
        says("commander", "Eli", "retreat"),
        { kind: "wait", until: 17 },
        {
          ...says("Fay", "Ann", "retreat"),
          says: "Fay's report gives Ann a tie, and the others four votes to attack.",
        },
      ],
    },
  },
];

export const byzantineGeneralsPlayground: Playground = {
  caption:
    "You are the traitor: touch one of your messages to change it or drop it. In round 1 the commander sends his order, and in round 2 the lieutenants report it. A lieutenant shows its votes for and against an attack, and the time left in the round.",
  settings: [
    { kind: "slider", name: "generals", text: "Generals", min: 3, max: names.length, initial: 4 },
    { kind: "slider", name: "traitors", text: "Traitors", min: 1, max: 2, initial: 1 },
    { kind: "choice", name: "commander", text: "The commander is", options: [disloyal, loyal] },
    { kind: "rule", name: "reports", text: "Lieutenants report to each other" },
  ],
  run: (values) => {
    const n = Number(values["generals"]);
    const f = Number(values["traitors"]);
    const traitors = [...(values["commander"] === loyal ? [] : [commander]), n - 1, n - 2].slice(0, f);
    return {
      parameters: { n, f, m: values["reports"] ? 1 : 0 },
      picture: pictureOf(n, traitors),
      properties: [
        { id: "IC1", name: "All loyal lieutenants do the same", violated: "One attacks, and another retreats." },
        { id: "IC2", name: "They obey a loyal commander", violated: "A loyal lieutenant retreats against the order." },
      ],
      timers: [{ name: "roundEnds", text: "End the round" }],
      lies: ({ data }) =>
        orders.map((value) => ({ text: `Say “${value}”`, message: { ...(data as Oral<string>), value } })),
      bans: [
        { verbs: ["crash"], reason: "Only traitors fail here. To keep one silent, drop its messages." },
        { verbs: ["duplicate"], reason: "A lieutenant counts only the first message of each general." },
      ],
      face: votesFace,
      delayMs: () => 10,
      msPerSecond: 3,
      opening: [
        ...traitors.map(
          (node): Deed => ({ kind: "move", move: injects({ kind: "byzantine", node, behaviour: "arbitrary" }) }),
        ),
        { kind: "move", move: calls("g1", "order", "attack") },
        { kind: "wait", until: 5 },
      ],
    };
  },
  goals,
};
