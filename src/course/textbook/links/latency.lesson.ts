import {
  arrives,
  at,
  calls,
  fires,
  type Lesson,
  type LessonRun,
  type Move,
} from "../../../tools/lesson-engine/index.ts";
import { bytesPicture, queryPicture } from "../fallacies/fallacies.picture.ts";
import { loadsQuickly, roundTrip, startsPage } from "../fallacies/far-database.setup.ts";
import { homogeneousScenario } from "../fallacies/homogeneous.scenario.ts";
import { latencyScenario } from "../fallacies/latency.scenario.ts";
import { distancesView, orderView, packetPicture } from "./latency.picture.ts";
import { isIntact, latencyPlayground } from "./latency.playground.ts";
import { withBandwidth } from "./network-card.setup.ts";
import { packetsScenario } from "./packets.scenario.ts";

const model = { timing: "asynchronous" } as const;
const sends = (text: string): Move => at(1, calls("sender", "send", 1, text));
const packetArrives = (afterMs: number, index: number): Move =>
  at(1 + afterMs, arrives("sender", "receiver", { index }));
const packetMs = 20;
const leaves = fires("sender", "links.sent");
const ack = arrives("receiver", "sender");
const allLeave = [sends("GREETINGS"), leaves, leaves, leaves];
const overtaken = [...allLeave, packetArrives(123, 1), packetArrives(143, 2)];

const costs: readonly LessonRun[] = [
  {
    scenario: homogeneousScenario,
    picture: bytesPicture,
    property: { id: "PL3", name: "The receiver reads the value that was sent" },
    steps: [
      {
        part: "watch",
        title: "A network carries only bytes",
        caption:
          "The laptop [sends 258], but a number in its memory can't travel. So it encodes the number as the two bytes [01 02], which stand for 1 × 256 + 2. This is called marshalling. The server unmarshals the bytes, and [reads 258].",
        moves: [calls("laptop", "send", 1, 258), arrives("laptop", "server")],
        handler: "marshal",
      },
    ],
  },
  {
    action: "Next: send bytes around the world",
    scenario: packetsScenario,
    picture: { ...packetPicture(0, true), role: () => null, views: () => [distancesView] },
    steps: [
      {
        part: "watch",
        title: "Latency is the time that a message travels",
        caption:
          "The sender is in Frankfurt, and the receiver in Sydney, 16,500 km away. Light in a fibre covers 200 km per millisecond, so even the tiny [1:HI!] has a latency of 83 ms. With the [ack], the round trip takes 166 ms.",
        moves: [sends("HI!"), packetArrives(83, 0), at(167, ack)],
        handler: "packet",
      },
    ],
  },
  {
    action: "Next: a longer message",
    picture: {
      ...packetPicture(packetMs, false),
      legend: "Time is to scale. A real packet holds about 1,500 bytes, and takes 0.12 ms to send at 100 Mbit/s.",
    },
    steps: [
      {
        part: "watch",
        title: "Bandwidth is how much fits through per second",
        caption:
          "A long message is split into packets, such as [1:GRE]. This link's bandwidth is 50 packets per second, so they leave 20 ms apart. Each then travels for 83 ms. The receiver [delivers] after size ÷ bandwidth + latency: 60 + 83 = 143 ms.",
        moves: [...allLeave, packetArrives(103, 0), packetArrives(123, 1), packetArrives(143, 2)],
        handler: "packet",
        question: {
          text: "You buy ten times the bandwidth. How long does the message take now?",
          options: [
            { text: "14 ms", reply: "Bandwidth doesn't shorten the 83 ms of travel." },
            { text: "89 ms", reply: "6 + 83 ms. Only the first part shrinks.", isRight: true },
            { text: "143 ms", reply: "The packets now leave 2 ms apart, not 20." },
          ],
        },
      },
    ],
  },
  {
    action: "Next: wait for acks",
    parameters: { windowSize: 2 },
    picture: { ...packetPicture(packetMs, true), msPerRow: 38 },
    steps: [
      {
        id: "window",
        part: "watch",
        title: "A small window leaves the link idle",
        caption:
          "To avoid flooding the receiver, a sender limits its unacknowledged packets. This limit is the window. Here it is two, so [3:NGS] waits for an [ack]. On any link to Sydney, a window of 64 KB per 166 ms makes only 3 Mbit/s.",
        moves: [
          ...allLeave.slice(0, 3),
          packetArrives(103, 0),
          packetArrives(123, 1),
          at(187, ack),
          at(207, leaves, ack),
          packetArrives(289, 2),
        ],
        handler: "packet",
      },
    ],
  },
];

const page = { scenario: latencyScenario, model, picture: queryPicture, property: loadsQuickly };

const roundTrips: readonly LessonRun[] = [
  {
    ...page,
    action: "Break it: one query for each row",
    bug: "one-query-per-row",
    steps: [
      {
        part: "break",
        title: "Each remote call costs a round trip",
        caption:
          "A web server needs three rows from a database in Sydney, and fetches them in a loop. It sends [get 1], and waits 166 ms for [row 1]. Only then can it send [get 2].",
        moves: [startsPage, ...roundTrip(0)],
        handler: "query",
        question: {
          text: "The rows are tiny. What would make this page much faster?",
          options: [
            { text: "More bandwidth", reply: "The link is idle almost all the time." },
            { text: "A faster database", reply: "It already answers at once." },
            { text: "Fewer round trips", reply: "All of the time is spent travelling.", isRight: true },
          ],
        },
      },
      {
        part: "why",
        title: "Round trips add up",
        caption:
          "The web server [shows the page] after 3 × 166 = 498 ms, and misses its target of 400 ms. With a hundred rows, it would take almost 17 seconds. The developer never noticed, because a round trip on one laptop takes far less than a millisecond.",
        moves: [...roundTrip(1), ...roundTrip(2)],
        handler: "query",
        verdict: "violated",
      },
    ],
  },
  {
    ...page,
    action: "Fix it: ask for all rows at once",
    steps: [
      {
        part: "fix",
        title: "One large request beats many small ones",
        caption:
          "The web server sends [get 1, 2, 3], and [shows the page] after one round trip. This is called batching. The latency of the link is unchanged, but its throughput, the useful work per second, has tripled.",
        moves: [startsPage, ...roundTrip(0)],
        handler: "query",
        verdict: "holds",
      },
    ],
  },
];

const reordering: readonly LessonRun[] = [
  {
    action: "Break it: delay one packet",
    bug: "joins-in-arrival-order",
    steps: [
      {
        part: "break",
        title: "Packets can overtake each other",
        caption:
          "Each packet finds its own way through the network. Here [1:GRE] waits in a busy router, while [2:ETI] and [3:NGS] arrive. This receiver joins the packets in the order in which they come.",
        moves: overtaken,
        handler: "packet",
        question: {
          text: "The first packet arrives last. What does the receiver deliver?",
          options: [
            { text: "GREETINGS", reply: "Only if it looked at the numbers of the packets." },
            { text: "ETINGSGRE", reply: "It appends each packet to those that it has.", isRight: true },
          ],
        },
      },
      {
        part: "why",
        title: "The order of arrival means nothing",
        caption:
          "No byte was lost or damaged, yet the receiver [delivers] nonsense. The latency differs from packet to packet, so the network does not keep their order.",
        moves: [packetArrives(190, 0)],
        handler: "packet",
        verdict: "violated",
      },
    ],
  },
  {
    action: "Fix it: sort by number",
    steps: [
      {
        part: "fix",
        title: "Sequence numbers restore the order",
        caption:
          "Again [1:GRE] comes last. But this receiver sorts the packets by their sequence numbers, as TCP does, and [delivers] the right text. The whole message is as late as its slowest packet.",
        moves: [...overtaken, packetArrives(190, 0)],
        handler: "packet",
        verdict: "holds",
      },
    ],
  },
];

const isArrival = ({ kind }: { readonly kind: string }): boolean => kind === "deliver";

export const latencyLesson: Omit<Lesson, "number"> = {
  id: "latency",
  title: "Latency, bandwidth and packets",
  problem:
    "A local function call takes nanoseconds, but a message may take a tenth of a second. Where does the time go, and what can you do about it?",
  rule: "A value is marshalled into bytes, and travels in packets. On an idle link, that takes at least latency + size ÷ bandwidth. More bandwidth helps large messages, but only a shorter distance or fewer round trips help small ones.",
  keywords: ["latency", "bandwidth", "throughput", "packets", "marshalling", "serialization", "round trip", "batching"],
  terms: ["marshalling", "latency", "round trip", "packet", "bandwidth", "window", "throughput", "sequence number"],
  scenario: withBandwidth(packetMs),
  parameters: { windowSize: 3, to: "Sydney" },
  model,
  property: isIntact,
  picture: { ...packetPicture(packetMs, false), views: (snapshot) => [orderView(snapshot)] },
  playground: latencyPlayground,
  handlers: {
    marshal: {
      file: "src/course/textbook/fallacies/homogeneous.scenario.ts",
      anchor: "send(_s, io, to, value) {",
      handles: ({ kind }) => kind === "call",
    },
    packet: {
      file: "src/course/textbook/links/packet-link.ts",
      anchor: "deliver(s, io, from, packet) {",
      handles: isArrival,
    },
    query: {
      file: "src/course/textbook/fallacies/latency.scenario.ts",
      anchor: "whenever(s, io) {",
      handles: isArrival,
    },
  },
  runs: [...costs, ...roundTrips, ...reordering],
};
