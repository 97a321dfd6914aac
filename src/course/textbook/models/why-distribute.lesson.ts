import {
  allArrive,
  alsoChecking,
  arrives,
  at,
  calls,
  crashes,
  fires,
  type Lesson,
  type LessonRun,
  type Move,
  type Picture,
} from "../../../tools/lesson-engine/index.ts";
import { queueRole, queueViews, shopPicture, worldPicture } from "./shop.picture.ts";
import { answersQuickly, budgetMs, shopScenario } from "./shop.setup.ts";
import { workMs } from "./shop.ts";
import { farMs, isAnswered, isFresh, nearMs, whyDistributePlayground } from "./why-distribute.playground.ts";

const [first, second] = ["server 1", "server 2"];
const asks = (client: string): Move => calls(client, "ask");
const works = (server: string): Move => fires(server, "work");

/** A question to an idle server, from a time on. */
const asking = (startMs: number, client: string, server: string, wayMs: number): readonly Move[] => [
  at(startMs, asks(client)),
  at(startMs + wayMs, arrives(client, server)),
  at(startMs + wayMs + workMs, works(server)),
  at(startMs + 2 * wayMs + workMs, arrives(server, client)),
];
const annAsks = asking(10, "Ann", first, nearMs);
const asksInVain = [crashes(first), at(10, asks("Ann")), at(20, arrives("Ann", first))];
const bothAsk = [at(10, asks("Ann"), asks("Bob")), at(20, allArrive())];
const annRaises = [at(10, calls("Ann", "raise", 11)), at(20, arrives("Ann", first))];

const isFast = {
  id: "FAST",
  name: `Every answer comes within ${budgetMs} ms`,
  violated: `Bob had to wait for more than ${budgetMs} ms.`,
  holds: "Both had their answer after 80 ms.",
};

const timed = { scenario: alsoChecking(shopScenario, answersQuickly), property: isFast };

/** Only a picture to scale shows that one journey is longer than another. */
const toScale = (picture: Picture, msPerRow: number): Picture => ({
  ...picture,
  msPerRow,
  legend: "Time is to scale: the longer a message travels, the more its arrow drops.",
});

const oneServer: readonly LessonRun[] = [
  {
    steps: [
      {
        part: "watch",
        title: "Computers talk by sending messages",
        caption:
          "Ann wants to know a price in an online shop. In the picture, each vertical line is a computer, and time runs downwards. A dot is an event: Ann [asks]. An arrow is a message: [price?] slopes down because travelling takes time.",
        moves: annAsks.slice(0, 2),
        handler: "receive",
      },
      {
        part: "watch",
        title: "Two computers are already a distributed system",
        caption:
          "The server [looks it up] and replies, so Ann [sees $10]. Computers that work together only by messages form a distributed system. Pictures like this one are called space-time diagrams, and each in this course is drawn from running code.",
        moves: annAsks.slice(2),
        handler: "work",
        question: {
          text: "The whole shop runs on this one server. What could go wrong?",
          options: [
            { text: "It could crash", reply: "True, but that is only one of three problems." },
            { text: "It could be too busy or too far away", reply: "True, but it could also crash." },
            { text: "All of these", reply: "These are the three main reasons to use more computers.", isRight: true },
          ],
        },
      },
    ],
  },
  {
    action: "Break it: crash the server",
    condition: "one server",
    steps: [
      {
        part: "break",
        title: "One crash takes the whole shop down",
        caption:
          "The server [crashes], so Ann's question goes nowhere, and she [times out]. The server is a single point of failure. The share of time in which a service works is its availability, and every crash or update of this server lowers it.",
        moves: [...asksInVain, fires("Ann", "timeout"), arrives("Ann", first)],
        handler: "failover",
        verdict: "pending",
        story: "Ann is still waiting, and no server is left to answer.",
      },
    ],
  },
  {
    action: "Next: a second customer",
    condition: "one server",
    ...timed,
    picture: {
      ...toScale(shopPicture, 20),
      views: queueViews,
      role: queueRole,
      legend: "Time is to scale. The server's line is orange while Bob waits behind Ann.",
    },
    steps: [
      {
        part: "break",
        title: "One server can do only so much work",
        caption:
          "Customers expect an answer within 100 ms. But the server needs 60 ms for each [price?], so Bob waits in a queue behind Ann. Of a thousand customers, the last would wait a minute. Handling more load by adding resources is called scalability.",
        moves: [
          ...bothAsk,
          at(80, works(first)),
          at(90, arrives(first, "Ann")),
          at(140, works(first)),
          at(150, arrives(first, "Bob")),
        ],
        handler: "work",
        verdict: "violated",
      },
    ],
  },
  {
    action: "Next: Bob moves to Sydney",
    condition: "one server",
    ...timed,
    picture: toScale(worldPicture, 30),
    steps: [
      {
        part: "why",
        title: "One server can't be near everyone",
        caption:
          "Ann is near the server, so her arrows are almost flat. Bob [asks] from Sydney, 16,500 km away. Even light needs 83 ms through a fibre of that length, so he waits 226 ms. This delay is called latency. No faster computer can shorten it.",
        moves: [at(10, asks("Ann"), asks("Bob")), ...annAsks.slice(1), ...asking(10, "Bob", first, farMs).slice(1)],
        handler: "work",
        verdict: "violated",
      },
    ],
  },
];

const twoServers: readonly LessonRun[] = [
  {
    action: "Fix it: add a server in Sydney",
    parameters: { servers: 2 },
    picture: { ...toScale(worldPicture, 20), views: queueViews },
    ...timed,
    steps: [
      {
        part: "fix",
        title: "A second server shares the work, and is closer",
        caption:
          "Server 2 stands in Sydney, and has a copy of the price. Such a copy is called a replica. Each customer [asks] the nearest server, and both servers work at the same time. That improves scalability and latency.",
        moves: [...bothAsk, at(80, works(first), works(second)), at(90, allArrive())],
        handler: "work",
        verdict: "holds",
      },
    ],
  },
  {
    action: "Next: crash a server again",
    parameters: { servers: 2 },
    picture: toScale(worldPicture, 60),
    steps: [
      {
        part: "fix",
        title: "The shop now survives a crash",
        caption:
          "Server 1 [crashes] again. Ann [times out], tries server 2, and [sees $10]. One part has failed, but the service as a whole has not. This is called fault tolerance, and it improves availability.",
        moves: [...asksInVain, at(260, fires("Ann", "timeout")), ...asking(260, "Ann", second, farMs).slice(1)],
        handler: "failover",
        verdict: "holds",
        story: "Ann got the price, although a server is down.",
      },
    ],
  },
];

const theCost: readonly LessonRun[] = [
  {
    action: "Break it: change the price",
    condition: "two copies",
    parameters: { servers: 2 },
    picture: toScale(worldPicture, 18),
    property: isFresh,
    steps: [
      {
        part: "break",
        title: "A change needs time to reach every replica",
        caption:
          "Ann owns the shop, and [raises the price] to $11. Server 1 confirms at once, so she [is done] after 20 ms. Meanwhile [copy $11] is still on its long way to Sydney, and today the network is slow.",
        moves: [...annRaises, at(30, arrives(first, "Ann"))],
        handler: "receive",
        question: {
          text: "Bob now asks server 2. Which price does he see?",
          options: [
            { text: "Always $11", reply: "Server 2 knows nothing of the change until the copy arrives." },
            { text: "Perhaps still $10", reply: "It depends on when the copy arrives.", isRight: true },
          ],
        },
      },
      {
        part: "why",
        title: "Replicas can disagree",
        caption:
          "Bob [sees $10], although Ann's change was done before he asked. A single server would never do that. Each computer knows only what messages have told it, and messages can be late or lost. That makes distributed systems hard.",
        moves: [...asking(40, "Bob", second, nearMs), at(130, arrives(first, second))],
        handler: "work",
        verdict: "violated",
      },
    ],
  },
  {
    action: "Fix it: wait for the copy",
    parameters: { servers: 2, waits: true },
    picture: toScale(worldPicture, 32),
    property: isFresh,
    steps: [
      {
        part: "fix",
        title: "Every fix has a cost",
        caption:
          "Now server 1 confirms only after server 2 has answered [copy $11] with [ok]. So Bob [sees $11]. But Ann waits 186 ms instead of 20, and if either server is down, she can't finish a change. This course is about such trade-offs.",
        moves: [
          ...annRaises,
          at(20 + farMs, arrives(first, second)),
          at(20 + 2 * farMs, arrives(second, first)),
          at(30 + 2 * farMs, arrives(first, "Ann")),
          ...asking(200, "Bob", second, nearMs),
        ],
        handler: "receive",
        verdict: "holds",
      },
    ],
  },
];

const file = "src/course/textbook/models/shop.ts";

export const whyDistributeLesson: Omit<Lesson, "number"> = {
  id: "why-distribute",
  title: "Why distribute?",
  problem:
    "A program on one computer is the easiest kind to get right. So why does almost every large service run on many?",
  rule: "More computers can give you availability, scalability and low latency. The cost is that they share only messages, that each can fail alone, and that their copies can disagree. If one computer is enough, use one.",
  keywords: [
    "introduction",
    "what is a distributed system",
    "why make a system distributed",
    "advantages and disadvantages",
    "availability",
    "scalability",
    "performance",
    "fault tolerance",
    "high availability",
  ],
  terms: [
    "distributed system",
    "space-time diagram",
    "single point of failure",
    "availability",
    "scalability",
    "latency",
    "replica",
    "fault tolerance",
  ],
  scenario: shopScenario,
  property: isAnswered,
  picture: shopPicture,
  playground: whyDistributePlayground,
  handlers: {
    receive: { file, anchor: "deliver(s, io, from, m) {", handles: ({ kind }) => kind === "deliver" },
    work: { file, anchor: "work(s, io) {", handles: ({ name }) => name === "work" },
    failover: { file, anchor: "timeout(s, io) {", handles: ({ name }) => name === "timeout" },
  },
  runs: [...oneServer, ...twoServers, ...theCost],
};
