import {
  arrives,
  crashes,
  fires,
  type Handler,
  type Lesson,
  type LessonStep,
  loses,
  type Move,
  starts,
  summary,
  together,
} from "../../../tools/lesson-engine/index.ts";
import { membershipPicture } from "./membership.picture.ts";
import { beliefFace, membershipPlayground } from "./membership.playground.ts";
import { gossipPeriod, largerGroup, unansweredPing } from "./rumor.lesson.ts";
import { gossipMembershipScenario } from "./swim.scenario.ts";

const exchange = (process: string, other: string): readonly Move[] => [
  fires(process, "period"),
  arrives(process, other),
  arrives(other, process),
];

const firstJoin = [starts("p1"), ...exchange("p1", "p0")];
const secondJoin = [starts("p2"), ...exchange("p2", "p1")];
const news = exchange("p0", "p1");
const indirectly = [fires("p0", "noAck"), arrives("p0", "p1")];
const suspicion = exchange("p0", "p1");
const objection = [...exchange("p2", "p0"), ...exchange("p2", "p1")];
const joined = summary("as before: all have joined", ...firstJoin, ...secondJoin, ...news, ...exchange("p1", "p2"));
const probes = [fires("p0", "period"), arrives("p0", "p2"), ...indirectly, arrives("p1", "p2")];
const unanswered = summary("the pings to Cem get no ack", ...probes);
const timeout = fires("p0", "suspicion");
const comeback = [starts("p2"), ...exchange("p2", "p1"), ...exchange("p2", "p0")];
const slowRumor = [
  joined,
  fires("p1", "period"),
  summary("Cem crashes, and Ann suspects him", crashes("p2"), ...probes, fires("p0", "period"), loses("p0", "p1")),
  timeout,
];

const watch: readonly LessonStep[] = [
  {
    part: "watch",
    title: "A newcomer needs one contact",
    caption:
      "In SWIM, a membership protocol, each member keeps its own list of the group. Cem [starts], and knows only Bob. He sends [join: Cem alive #0], and gets Bob's list. The #0 is his incarnation number, a version of his status.",
    moves: [summary("Ann and Bob are members", ...firstJoin), ...secondJoin],
    handler: "deliver",
  },
  {
    part: "watch",
    title: "News spreads by gossip",
    caption:
      "Every member regularly sends a [ping] to one other member, to see if it is alive. Pings and their acks also carry recent news: this is gossip. From [ack: Cem alive #0], Ann learns that [Cem is alive #0].",
    moves: news,
    handler: "deliver",
  },
  {
    id: "indirect-ping",
    part: "watch",
    title: "An indirect ping gets around a bad link",
    caption:
      "Bob's [lost ping] gets no ack, but perhaps only that one link is bad. So he asks another member to try: [please ping Cem]. Ann's [ping] gets through, and she passes Cem's ack on to Bob. Cem is never suspected.",
    moves: [
      fires("p1", "period"),
      loses("p1", "p2"),
      fires("p1", "noAck"),
      arrives("p1", "p0"),
      arrives("p0", "p2"),
      arrives("p2", "p0"),
      arrives("p0", "p1"),
    ],
    handler: "deliver",
  },
  {
    part: "watch",
    title: "Silence is only a suspicion",
    caption:
      "Later Ann's [lost ping] gets no ack, and this time [please ping Cem] fails too. Cem may have crashed, or the network may be at fault. So she notes only that [Cem is suspect #0], starts a timer, and spreads the rumor.",
    moves: [fires("p0", "period"), loses("p0", "p2"), ...indirectly, loses("p1", "p2"), ...suspicion],
    handler: "learn",
    question: {
      text: "Cem will hear the rumor. How can the others tell his answer from older gossip?",
      options: [
        { text: "By a new “alive #0”", reply: "The gossip from before the suspicion says exactly the same." },
        { text: "By “alive #1”", reply: "A higher incarnation number marks it as newer.", isRight: true },
      ],
    },
  },
  {
    part: "watch",
    title: "A live member refutes the rumor with a higher number",
    caption:
      "Cem reads [ack: Cem suspect #0], and raises his incarnation number: [Cem is alive #1]. No other member may raise it. The higher number wins, so the suspicion ends wherever [ping: Cem alive #1] arrives.",
    moves: objection,
    handler: "learn",
  },
];

const death: readonly LessonStep[] = [
  {
    part: "watch",
    title: "Without a refutation, the member is declared dead",
    caption:
      "In a new run Cem [crashes], and again the others note that [Cem is suspect #0]. No refutation comes before their timers end, so [Cem is dead #0]. A member that is only cut off for too long would be declared dead too.",
    moves: [joined, crashes("p2"), unanswered, ...suspicion, together(timeout, fires("p1", "suspicion"))],
    handler: "suspicion",
  },
  {
    part: "watch",
    title: "A member returns with a higher number",
    caption:
      "Cem [restarts], joins again, and reads [my list: Cem dead #0]. He refutes it as before: [Cem is alive #1]. That is newer than “dead #0”, so Ann takes him back. (In the original SWIM, dead is final; this is a common variant.)",
    moves: comeback,
    handler: "learn",
    verdict: "holds",
  },
];

const spread: readonly LessonStep[] = [
  {
    id: "rumor",
    part: "watch",
    title: "In a larger group, one member starts the rumor",
    caption:
      "Now there are eight members, and Ann alone [suspects] Cem. She does not tell everyone. In each period, every member pings just one other, chosen at random. The rumor rides on Ann's next [ping], and Eli [learns] it.",
    moves: [unansweredPing, ...gossipPeriod(1)],
    handler: "learn",
    question: {
      text: "Two members know. How many will know after the next period?",
      options: [
        { text: "At most 3", reply: "Ann is no longer alone: Eli passes the rumor on too." },
        { text: "4 to 6", reply: "Each of the two can reach one or two more.", isRight: true },
        { text: "All 7", reply: "That is unlikely: each of the two talks to only one or two others." },
      ],
    },
  },
  {
    id: "rumor-doubles",
    part: "watch",
    title: "Everyone who knows passes it on",
    caption:
      "Ann's [ping] tells Bob. Eli's is wasted on Ann, but Gus happens to ping Eli, and reads the rumor in the [ack]. Two have become four. While few members know, their number doubles or triples in each period, as in an epidemic.",
    moves: gossipPeriod(2),
    handler: "learn",
    question: {
      text: "About how many periods does a rumor need for 1,000 members?",
      options: [
        { text: "10", reply: "Even ten mere doublings make 1,024.", isRight: true },
        { text: "100", reply: "The number grows by a factor in each period, not by a fixed amount." },
        { text: "1,000", reply: "That would be so if only Ann passed it on." },
      ],
    },
  },
  {
    id: "rumor-everywhere",
    part: "watch",
    title: "A rumor reaches n members in about log n periods",
    caption:
      "After three periods, the last member [learns] it. Twice as many members would need at most about one period more. And each member still sends one [ping] per period, and answers one on average: its load does not grow with the group.",
    moves: gossipPeriod(3),
    handler: "learn",
  },
];

const handler = (file: string, anchor: string, handles: Handler["handles"]): Handler => ({
  file: `src/course/textbook/membership/${file}.ts`,
  anchor,
  handles,
});

export const membershipLesson: Omit<Lesson, "number"> = {
  id: "membership",
  title: "Members that come and go",
  problem:
    "Machines join, crash and return, and no one holds the true list of members. How can each keep its own list up to date from rumors that arrive late and in any order?",
  rule: "Members ping each other, directly and then through others. They gossip about joins and failures, which reaches n members in about log n periods. The higher incarnation number wins; with equal numbers, dead beats suspect, and suspect beats alive. The lists agree only eventually, so a group that counts majorities must change its members by consensus instead.",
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
  terms: ["membership", "SWIM", "gossip", "incarnation number"],
  property: {
    id: "SW4",
    name: "A dead member returns only with a higher number",
    violated: "An old rumor brought a dead member back into a list.",
    holds: "No old rumor has brought a dead member back.",
  },
  playground: membershipPlayground,
  picture: membershipPicture,
  ring: { view: "diagram", face: beliefFace },
  handlers: {
    deliver: handler("swim", "deliver(s, io, from, message) {", ({ kind }) => kind === "deliver"),
    suspicion: handler("swim", "suspicion(s, io, node) {", ({ name }) => name === "suspicion"),
    learn: handler("swim-dissemination", "export const learn = ", ({ kind }) => kind === "deliver"),
  },
  runs: [
    { steps: watch },
    { action: "Next: Cem really crashes", steps: death },
    { ...largerGroup, ring: {}, action: "Next: gossip in a larger group", steps: spread },
    {
      action: "Break it: believe the latest rumor",
      bug: "last-rumor-wins",
      steps: [
        {
          part: "break",
          title: "An old rumor is still on its way",
          caption:
            "Back to three members. Bob sends [ping: Cem alive #0] while that is true, but the message is slow. Meanwhile Cem crashes, and Ann concludes that [Cem is dead #0]. In this run, of two rumors with the same number, the one that arrives last wins.",
          moves: slowRumor,
          handler: "suspicion",
          question: {
            text: "What does Ann believe once the ping arrives?",
            options: [
              { text: "Cem is alive", reply: "Both rumors have number 0, and the ping arrives last.", isRight: true },
              {
                text: "Cem is dead",
                reply: "That is true, but Ann now takes the order of arrival for the order of events.",
              },
            ],
          },
        },
        {
          part: "why",
          title: "The dead member comes back",
          caption:
            "The order of arrival says nothing about the order of events. Ann goes from [^Cem is dead #0] back to [Cem is alive #0], although Cem is still down. She even repeats the old rumor: [ack: Cem alive #0].",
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
          title: "With equal numbers, dead wins",
          caption:
            "Now “dead #0” beats “alive #0” in any order. Ann ignores the old rumor, and corrects Bob with [ack: Cem dead #0]. Only a higher number can bring Cem back, and only a live Cem can make one.",
          moves: [...slowRumor, arrives("p1", "p0"), arrives("p0", "p1")],
          handler: "learn",
          verdict: "holds",
        },
      ],
    },
  ],
};
