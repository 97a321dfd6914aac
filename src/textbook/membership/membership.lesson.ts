import {
  arrives,
  crashes,
  fires,
  type Handler,
  type Lesson,
  type LessonStep,
  loses,
  type Move,
  type Picture,
  starts,
  summary,
  together,
} from "../../lesson/index.ts";
import { gossipMembershipScenario } from "./swim.scenario.ts";
import { beliefText, statusTones } from "./swim.views.ts";
import type { Belief, MemberStatus, SwimMessage } from "./swim-types.ts";

/** The lesson follows what the members believe about this one. */
const followed = 2;

const kindNames = { sync: "join", list: "my list", ping: "ping", "ping-req": "please ping p2", ack: "ack" } as const;

const picture: Picture = {
  legend:
    "Of the news in a message, its label shows only that about p2. #0 and #1 are incarnation numbers: versions of a member's status.",
  message: ({ data, peer }) => {
    const { kind, gossip = [] } = data as SwimMessage;
    const news = gossip.find(([node]) => node === followed);
    const isProbeOfFollowed = kind === "ping-req" || (kind === "ping" && peer === followed);
    if (news === undefined || isProbeOfFollowed) return { text: kindNames[kind], tone: "plain" };
    return { text: `${kindNames[kind]}: p2 ${beliefText(news)}`, tone: statusTones[news[1]] };
  },
  event: ({ kind, name, data, cause }, before) => {
    if (kind !== "answer" || /boot|recover/.test(before.find(({ id }) => id === cause)!.kind)) return null;
    const [node, incarnation] = data as [number, number];
    const belief: Belief = [node, name as MemberStatus, incarnation];
    return node === followed ? { text: `p2 is ${beliefText(belief)}`, tone: statusTones[belief[1]] } : null;
  },
};

const exchange = (process: string, other: string): readonly Move[] => [
  fires(process, "period"),
  arrives(process, other),
  arrives(other, process),
];

const firstJoin = [starts("p1"), ...exchange("p1", "p0")];
const secondJoin = [starts("p2"), ...exchange("p2", "p1")];
const news = exchange("p0", "p1");
const silence = [crashes("p2"), fires("p0", "period"), arrives("p0", "p2")];
const relayed = [fires("p0", "noAck"), arrives("p0", "p1"), arrives("p1", "p2")];
const suspicion = [fires("p0", "period"), arrives("p0", "p1"), arrives("p1", "p0")];
const timeout = fires("p0", "suspicion");
const slowRumor = [
  summary("as before: all have joined", ...firstJoin, ...secondJoin, ...news, ...exchange("p1", "p2")),
  fires("p1", "period"),
  summary("p2 crashes, and p0 gets no ack", ...silence, fires("p0", "period"), loses("p0", "p1")),
  timeout,
];

const watch: readonly LessonStep[] = [
  {
    part: "watch",
    title: "A newcomer needs one contact",
    caption:
      "p0 and p1 are members, and each keeps its own list of the group. p2 [starts], and knows only p1. It sends [join: p2 alive #0], where #0 is its incarnation number, and gets the whole list in return.",
    moves: [summary("p1 has joined p0", ...firstJoin), ...secondJoin],
    handler: "deliver",
    question: {
      text: "Does p0 know of p2 now?",
      options: [
        { text: "Yes", reply: "No message has reached p0. Look at its list." },
        { text: "No", reply: "No message has reached p0, so the lists differ for a while.", isRight: true },
      ],
    },
  },
  {
    part: "watch",
    title: "News spreads by gossip",
    caption:
      "Every member regularly sends a [ping] to one other member, to see if it is alive. Pings and their acks also carry recent news. With [ack: p2 alive #0], p0 learns that [p2 is alive #0].",
    moves: news,
    handler: "deliver",
  },
  {
    part: "watch",
    title: "A crashed member says nothing",
    caption:
      "p2 [crashes], so p0 gets no ack for its [lost ping]. Perhaps only that link is bad, so p0 asks p1: [please ping p2]. That ping gets no ack either.",
    moves: [...silence, ...relayed],
    handler: "noAck",
  },
  {
    part: "watch",
    title: "Silence is only a suspicion",
    caption:
      "p2 might just be slow, so p0 notes only that [p2 is suspect #0]. The rumor travels on its next message, [ping: p2 suspect #0]. If p2 is alive and the rumor reaches it in time, it can object.",
    moves: suspicion,
    handler: "learn",
  },
  {
    part: "watch",
    title: "Without an objection, the member is declared dead",
    caption:
      "A suspicion has a timeout. No objection comes before it ends, so both members note that [p2 is dead #0]. Here that is true, but a member that is only cut off would be declared dead too.",
    moves: [together(timeout, fires("p1", "suspicion"))],
    handler: "suspicion",
  },
  {
    part: "watch",
    title: "A member returns with a higher number",
    caption:
      "p2 [restarts], joins again, and reads [my list: p2 dead #0]. It raises its incarnation number, which only it may do: [p2 is alive #1]. A higher number is newer, so this overrides “dead #0” at p0, and at p1 once the gossip gets there.",
    moves: [starts("p2"), ...exchange("p2", "p1"), ...exchange("p2", "p0")],
    handler: "learn",
    verdict: "holds",
  },
];

const handler = (file: string, anchor: string, handles: Handler["handles"]): Handler => ({
  file: `src/textbook/membership/${file}.ts`,
  anchor,
  handles,
});

/** The lesson `membership`. */
export const membershipLesson: Lesson = {
  id: "membership",
  number: 24,
  title: "Members that come and go",
  problem:
    "Machines join, crash and return, and no one holds the true list of members. How can each keep its own list up to date from rumors that arrive late and in any order?",
  rule: "Members ping each other, and gossip about joins and failures. The higher incarnation number wins; with equal numbers, dead beats suspect, and suspect beats alive. The lists agree only eventually, so a group that counts majorities must change its members by consensus instead.",
  keywords: [
    "group membership",
    "dynamic membership",
    "SWIM",
    "gossip",
    "join",
    "leave",
    "churn",
    "incarnation number",
  ],
  scenario: gossipMembershipScenario,
  parameters: { n: 3, leavers: 0 },
  property: { id: "SW4", name: "Old news does not bring a dead member back" },
  picture,
  handlers: {
    deliver: handler("swim", "deliver(s, io, from, message) {", ({ kind }) => kind === "deliver"),
    noAck: handler("swim", "noAck(s, io) {", ({ name }) => name === "noAck"),
    suspicion: handler("swim", "suspicion(s, io, node) {", ({ name }) => name === "suspicion"),
    learn: handler("swim-dissemination", "export const learn = ", ({ kind }) => kind === "deliver"),
  },
  runs: [
    { steps: watch },
    {
      action: "Break it: believe the latest rumor",
      bug: "last-rumor-wins",
      steps: [
        {
          part: "break",
          title: "An old rumor is still on its way",
          caption:
            "p1 sends [ping: p2 alive #0] while that is true, but the message is slow. Meanwhile p2 crashes, and p0 concludes that [p2 is dead #0]. In this run, of two rumors with the same number, the one that arrives last wins.",
          moves: slowRumor,
          handler: "suspicion",
          question: {
            text: "What does p0 believe once the ping arrives?",
            options: [
              { text: "p2 is alive", reply: "Both rumors have number 0, and the ping arrives last.", isRight: true },
              {
                text: "p2 is dead",
                reply: "That is true, but p0 now takes the order of arrival for the order of events.",
              },
            ],
          },
        },
        {
          part: "why",
          title: "The dead member comes back",
          caption:
            "The order of arrival says nothing about the order of events. p0 goes from [^p2 is dead #0] back to [p2 is alive #0], although p2 is still down. It even passes the old rumor on as news: [ack: p2 alive #0].",
          moves: [arrives("p1", "p0")],
          handler: "learn",
          verdict: "violated",
        },
      ],
    },
    {
      action: "Fix it: with equal numbers, dead wins",
      steps: [
        {
          part: "fix",
          title: "Only the member itself can say that it is back",
          caption:
            "Now “dead #0” beats “alive #0” in any order. p0 ignores the old rumor, and corrects its sender with [ack: p2 dead #0]. Only a higher number can bring p2 back, and only a live p2 can make one.",
          moves: [...slowRumor, arrives("p1", "p0"), arrives("p0", "p1")],
          handler: "learn",
          verdict: "holds",
        },
      ],
    },
  ],
};
