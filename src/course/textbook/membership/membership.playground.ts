import type { TraceEvent } from "../../../model/index.ts";
import type { Ban, Deed, Goal, Picture, Playground } from "../../../tools/lesson-engine/index.ts";
import type { Cell, Snapshot, StateView } from "../../../tools/simulator/index.ts";
import { followed, membershipPicture, newsIn } from "./membership.picture.ts";
import { periodMs } from "./rumor.picture.ts";
import { swimScenario } from "./swim.scenario.ts";
import { beliefText, statusTones } from "./swim.views.ts";
import type { Belief, MemberStatus, Swim, SwimMessage } from "./swim-types.ts";

const names = ["Ann", "Bob", "Cem", "Dia", "Eli", "Fay", "Gus", "Hal", "Ida", "Jon"];

const beliefAt = (node: number, member: number, { state }: Snapshot): Belief =>
  state<Swim["state"] | undefined>(node, "")?.list.get(member) ?? [member, "alive", 0];

/** What the other running members believe about Cem. */
const beliefsOf = (snapshot: Snapshot): readonly Belief[] =>
  snapshot.names.flatMap((_, node) =>
    node !== followed && snapshot.isUp(node) ? [beliefAt(node, followed, snapshot)] : [],
  );

/** Whether another member has ever changed Cem's entry to this status. */
const wasListed = (status: MemberStatus, { events }: Snapshot): boolean =>
  events.some(
    ({ kind, name, node, data }) =>
      kind === "answer" && name === status && node !== followed && (data as Belief)[0] === followed,
  );

/** The members other than Cem that a member suspects or has declared dead. */
const doubtsOf = (node: number, snapshot: Snapshot): readonly Belief[] =>
  snapshot.names
    .map((_, member) => beliefAt(node, member, snapshot))
    .filter(([member, status]) => member !== followed && status !== "alive" && snapshot.isUp(node));

const hasDoubts = (snapshot: Snapshot): boolean =>
  snapshot.names.some((_, node) => doubtsOf(node, snapshot).length > 0);

const isCleared = (snapshot: Snapshot): boolean =>
  beliefsOf(snapshot).every(([, status, incarnation]) => status === "alive" && incarnation > 0) && !hasDoubts(snapshot);

/** Explains the rumors about other members, which a partition causes too. */
const otherRumors = (snapshot: Snapshot, consequence: string): string => {
  const first = snapshot.events.find(({ name, data }) => name === "suspect" && (data as Belief)[0] !== followed);
  return first?.node === followed && hasDoubts(snapshot)
    ? `Cem got no acks either, so he has started false rumors about the others. ${consequence}`
    : "";
};

const cellOf = ([, status, incarnation]: Belief): Cell => ({
  text: status,
  detail: `Cem #${incarnation}`,
  tone: statusTones[status],
});

/** What a member believes about Cem. */
export const beliefFace = (lane: number, snapshot: Snapshot): Cell => cellOf(beliefAt(lane, followed, snapshot));

const listsView = (snapshot: Snapshot): StateView => {
  const running = [...snapshot.names.keys()].filter(snapshot.isUp);
  const rows = snapshot.names.map((_, member) => ({
    name: names[member]!,
    items: (["alive", "suspect", "dead"] as const).flatMap((status) => {
      const { length } = running.filter((node) => beliefAt(node, member, snapshot)[1] === status);
      return length === 0 ? [] : { text: `${length} × ${status}`, tone: statusTones[status] };
    }),
  }));
  const isShown = ({ items }: (typeof rows)[number], member: number): boolean =>
    member === followed || items.some(({ tone }) => tone !== statusTones.alive);
  return { kind: "lists", title: "What the lists say", rows: rows.filter(isShown) };
};

/** When each member first doubted Cem, counted from the first suspicion. */
const spreadView = ({ events, names: { length } }: Snapshot): readonly StateView[] => {
  const doubts = events.filter(
    ({ name, data }) => /^(?:suspect|dead)$/.test(name ?? "") && (data as Belief)[0] === followed,
  );
  const times = [...new Map(doubts.toReversed().map(({ node, at }) => [node, at])).values()].sort((a, b) => a - b);
  if (times.length === 0) return [];
  const points = times.map((at, count) => [(at - times[0]!) / periodMs, count + 1] as const);
  const periods = points.at(-1)![0];
  const to = Math.max(4, Math.ceil(periods));
  return [
    {
      kind: "graph",
      title: `The rumor reached ${times.length} in ${periods.toFixed(1)} periods`,
      x: { text: "periods", from: 0, to, ticks: [0, to / 2, to] },
      y: { text: "members", from: 0, to: length - 1, ticks: [1, length - 1] },
      lines: [{ text: `${times.length} of ${length - 1}`, tone: statusTones.suspect, points }],
    },
  ];
};

const purposes = {
  ping: "“Are you alive?”",
  "ping-req": "“My ping got no ack. Please try for me.”",
  ack: "The answer to a ping.",
  sync: "Now and then, two members exchange their whole lists. That repairs what gossip has missed.",
  list: "The sender's whole list, in exchange for the receiver's.",
};

const details = ({ data }: TraceEvent): string => {
  const { kind, gossip = [] } = data as SwimMessage;
  const news = gossip.filter(([, status, incarnation]) => status !== "alive" || incarnation > 0);
  const told = news.map((belief) => `${names[belief[0]]} is ${beliefText(belief)}`).join(", ");
  return told === "" ? purposes[kind] : `${purposes[kind]} News: ${told}.`;
};

const pictureOf = (lanes: readonly string[]): Picture => ({
  ...membershipPicture,
  lanes,
  legend:
    "Each member shows what it believes about Cem. “doubts Ann” means that it also suspects Ann, or lists her as dead. A coloured message carries news about Cem. “ping Cem?” asks another member to try, and “list” is a whole list, sent now and then.",
  message: (send) => {
    const message = send.data as SwimMessage;
    const news = newsIn(send);
    if (news !== undefined && (news[1] !== "alive" || news[2] > 0))
      return { text: beliefText(news), tone: statusTones[news[1]] };
    if (!("target" in message)) return { text: "list", tone: "plain" };
    return { text: message.kind === "ping-req" ? `ping ${lanes[message.target]}?` : message.kind, tone: "plain" };
  },
  role: (node, snapshot) => {
    const [first, ...others] = doubtsOf(node, snapshot);
    if (first === undefined) return null;
    return {
      text: `doubts ${names[first[0]]}${others.length > 0 ? ` +${others.length}` : ""}`,
      tone: statusTones.suspect,
    };
  },
  views: (snapshot) => [listsView(snapshot), ...spreadView(snapshot)],
});

const noCrash: Ban = { verbs: ["crash"], reason: "In this goal, every member keeps running." };
const cutOffUntil = (status: MemberStatus): readonly Deed[] => [
  { kind: "cut off", at: "Cem", says: "Cem is running, but no ping reaches him." },
  { kind: "wait", until: (snapshot) => wasListed(status, snapshot) },
];
const reconnects = (says: string): Deed => ({ kind: "reconnect", at: "Cem", says });

const cemsTurn = (snapshot: Snapshot, status: string): string =>
  beliefAt(followed, followed, snapshot)[2] === 0 ? `Cem was ${status}. He must hear of it.` : "Cem has refuted it.";

const goals: readonly Goal[] = [
  {
    id: "spread",
    title: "Spread the news",
    text: "Crash Cem, and watch the rumor spread until every other member lists him as dead.",
    hint: "Touch Cem and choose “Crash”. Then wait: a ping must fail, and a suspicion must run out.",
    moral:
      "No member sent an announcement to all. Each one pinged one member in each period, and the news travelled on messages that were sent anyway. Try it with 5 and with 10 members: twice as many usually need at most about one period more.",
    settings: { suspicion: 2 },
    unlocks: ["n"],
    bans: [{ verbs: ["cut off", "drop", "hold", "delay"], reason: "In this goal, the network works." }],
    reached: (snapshot) => {
      const beliefs = beliefsOf(snapshot);
      return !snapshot.isUp(followed) && beliefs.length > 1 && beliefs.every(([, status]) => status === "dead");
    },
    coach: (snapshot) => {
      if (snapshot.isUp(followed)) return "Touch Cem to crash him.";
      const beliefs = beliefsOf(snapshot);
      if (beliefs.length < 2) return "Too few members are left to gossip. Undo, or reset.";
      return `${beliefs.filter(([, status]) => status === "dead").length} of ${beliefs.length} list Cem as dead.`;
    },
    solution: {
      deeds: [{ kind: "crash", at: "Cem", says: "Cem crashes. He is first suspected, then declared dead." }],
    },
  },
  {
    id: "refute",
    title: "A false suspicion",
    text: "Get Cem suspected while he is running. Then let him refute it, so that all lists are right again before any member is declared dead.",
    hint: "Cut Cem off, and reconnect him as soon as one member shows “suspect”. Meanwhile he suspects the others, and they must refute that too.",
    moral:
      "Cem learned of the suspicion and raised his incarnation number. The higher number beat the rumor everywhere, in whatever order the two arrived.",
    unlocks: ["suspicion"],
    bans: [noCrash],
    reached: isCleared,
    coach: (snapshot) => {
      if (snapshot.events.some(({ name }) => name === "dead"))
        return "Too late: a member was declared dead. Undo, or reset.";
      if (!wasListed("suspect", snapshot))
        return "Keep the pings from reaching Cem, until another member shows “suspect”.";
      return `${cemsTurn(snapshot, "suspected")} ${otherRumors(snapshot, "They must refute those too.")}`;
    },
    solution: { deeds: [...cutOffUntil("suspect"), reconnects("Cem hears the rumor, and answers with “alive #1”.")] },
  },
  {
    id: "back-from-the-dead",
    title: "Back from the dead",
    text: "Get Cem declared dead although he never crashes. Then make all members list each other as alive again.",
    hint: "Keep Cem cut off for longer than a suspicion lasts. Members also exchange whole lists now and then, even with the dead.",
    moral:
      "No timeout can tell a crashed member from one that can't be reached, on either side of a partition. Higher numbers repaired all lists. A longer suspicion makes this mistake rarer, but real crashes are then noticed later.",
    settings: { suspicion: 2 },
    unlocks: ["suspicion"],
    bans: [noCrash],
    breaks: "PFD2",
    reached: (snapshot) => wasListed("dead", snapshot) && isCleared(snapshot),
    coach: (snapshot) =>
      wasListed("dead", snapshot)
        ? `${cemsTurn(snapshot, "declared dead")} ${otherRumors(snapshot, "They must refute those too.")}`
        : otherRumors(snapshot, ""),
    solution: {
      deeds: [
        ...cutOffUntil("dead"),
        reconnects(
          "Cem learns that he is “dead”, and raises his number. He has started false rumors too, and the others refute those.",
        ),
      ],
    },
  },
  {
    id: "same-number",
    title: "Without a new number",
    text: "A rule is off: Cem refutes with the same incarnation number. Get him suspected, and then make a member that suspects him list him as alive again.",
    hint: "Which wins, “alive #0” or “suspect #0”?",
    moral:
      "Cem's “alive #0” looks exactly like gossip from before the suspicion, so it loses to “suspect #0”. Without a higher number, one missed probe removes a healthy member forever. The same happens to each member that Cem suspected while he was cut off.",
    settings: { raises: false, suspicion: 3 },
    bans: [noCrash],
    coach: (snapshot) => otherRumors(snapshot, "Without higher numbers, they can't refute those either."),
    reached: (snapshot) => wasListed("alive", snapshot),
    isImpossible: true,
    solution: {
      deeds: [
        ...cutOffUntil("suspect"),
        reconnects("Cem answers pings again, but his “alive #0” changes no list."),
        { kind: "wait", until: (snapshot) => wasListed("dead", snapshot) },
      ],
    },
  },
];

export const membershipPlayground: Playground = {
  caption:
    "In each period, every member pings one other member. Each shows what it believes about Cem. Crash him or cut him off, and watch the rumor spread.",
  isLive: true,
  settings: [
    { kind: "slider", name: "n", text: "Members", min: 5, max: names.length, initial: 6 },
    { kind: "slider", name: "suspicion", text: "Periods to refute", min: 1, max: 8, initial: 5 },
    { kind: "rule", name: "raises", text: "Refute with a higher number", bug: "no-incarnation" },
  ],
  run: ({ n, suspicion }) => ({
    scenario: swimScenario,
    parameters: { n: Number(n), f: Number(n) - 1, suspicionPeriods: Number(suspicion), relays: 2, accurate: true },
    picture: pictureOf(names.slice(0, Number(n))),
    properties: [
      {
        id: "PFD2",
        name: "No running member is declared dead",
        violated: "A running member was declared dead. SWIM makes that rare, but can't rule it out.",
      },
    ],
    timers: [
      { name: "suspicion", text: "End its suspicion now" },
      { name: "period", text: "Start its next period" },
    ],
    // A round trip must fit into a third of the period of 100 ms.
    delayMs: (from, to) => 13 + ((from + 2 * to) % 3),
    msPerSecond: 25,
    face: beliefFace,
    details,
  }),
  goals,
};
