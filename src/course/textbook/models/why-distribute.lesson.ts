import {
  allArrive,
  alsoChecking,
  arrives,
  at,
  byStudent,
  calls,
  crashes,
  fires,
  type Lesson,
  type LessonRun,
  type Move,
  type Picture,
} from "../../../tools/lesson-engine/index.ts";
import { faceOf, queueStrip, queueViews, shopPicture, worldPicture } from "./shop.picture.ts";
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
const asksInVain = [at(10, asks("Ann")), at(20, arrives("Ann", first))];
const bothAsk = (text: string): readonly Move[] => [
  byStudent(at(10, asks("Ann"), asks("Bob")), { text, button: "Ask for the price", hint: "Let both phones ask." }),
  at(20, allArrive()),
];
const annRaises = [at(10, calls("Ann", "raise", 11)), at(20, arrives("Ann", first))] as const;

const ring = { face: faceOf, clients: ["Ann", "Bob"] };
const withQueues = { ...ring, strip: queueStrip };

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
  legend: "Time is to scale: a longer journey takes longer.",
});

const oneServer: readonly LessonRun[] = [
  {
    picture: worldPicture,
    steps: [
      {
        part: "watch",
        title: "Computers talk by sending messages",
        caption:
          "Ann wants to know a price in an online shop, but only the shop's server has it. She [asks], and her phone sends the message [price?]. The server can't look into her phone. It knows only what messages tell it.",
        moves: [
          byStudent(annAsks[0]!, {
            text: "Touch Ann's phone, and ask for the price.",
            button: "Ask for the price",
            hint: "You will break things soon. First see the shop work.",
          }),
          annAsks[1]!,
        ],
        handler: "receive",
      },
      {
        part: "watch",
        title: "Two computers are already a distributed system",
        caption:
          "The server [looks it up] and replies, so Ann [sees $10]. Computers that work together only by messages form a distributed system. It is loosely coupled: unlike the cores of a parallel computer, its parts share no memory and no clock, and each can fail alone.",
        moves: annAsks.slice(2),
        handler: "work",
        question: {
          text: "The shop buys a server with 64 cores. Which problem does that ease?",
          options: [
            { text: "A power cut stops the shop", reply: "All cores of one computer stop together." },
            { text: "Bob is far away", reply: "His messages still travel around the world." },
            {
              text: "Many customers ask at once",
              reply: "Cores share the work, up to a limit. The other two problems need more computers.",
              isRight: true,
            },
          ],
        },
      },
    ],
  },
  {
    action: "Next: draw it over time",
    picture: worldPicture,
    ring: { ...ring, view: "diagram" },
    steps: [
      {
        id: "diagram",
        part: "watch",
        title: "A space-time diagram shows a whole run at once",
        caption:
          "Here is the same run as a space-time diagram: each vertical line is a computer, and time runs downwards. A dot is an event: Ann [asks]. An arrow is a message: [price?] slopes down because travelling takes time. The answer comes back later still, and Ann [sees $10]. Every picture in this course is drawn from running code, and the switch below changes between the two kinds.",
        moves: annAsks,
        handler: "work",
      },
    ],
  },
  {
    action: "Break it: stop the shop",
    condition: "one server",
    picture: worldPicture,
    steps: [
      {
        part: "break",
        title: "One crash takes the whole shop down",
        caption:
          "Computers fail, from a power cut or a bad update. The server [crashes]. Ann's [lost price?] goes nowhere, and she [times out]. The server is a single point of failure. The share of time in which a service works is its availability, and every crash or update of this server lowers it.",
        moves: [
          byStudent(crashes(first), {
            text: "Stop the shop for every customer, with a single crash.",
            hint: "Which computer does every customer need?",
            replies: {
              "crash Ann": "Ann could not shop, but Bob still could.",
              "crash Bob": "Bob could not shop, but Ann still could.",
              "cut off server 1":
                "To its customers, that would look just like a crash. Later lessons come back to this. Now crash it.",
            },
          }),
          ...asksInVain,
          fires("Ann", "timeout"),
          arrives("Ann", first),
        ],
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
      legend: "Bob is in Frankfurt today. The boxes at the server are its queue.",
    },
    ring: withQueues,
    steps: [
      {
        part: "break",
        title: "One server can do only so much work",
        caption:
          "Customers expect an answer within 100 ms. Each [price?] goes into the server's queue. It needs 60 ms for each, so one customer after the other [sees $10], and Bob has to wait. Of a thousand customers, the last would wait a minute. Handling more load by adding resources is called scalability.",
        moves: [
          ...bothAsk("Overload the server: let Ann and Bob ask at the same moment."),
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
          "Each customer [asks] at the same moment: Ann in Frankfurt, and Bob in Sydney, 16,500 km away. Even light needs 83 ms through a fibre of that length, so Bob [sees $10] only after 226 ms. This delay is called latency.",
        moves: [at(10, asks("Ann"), asks("Bob")), ...annAsks.slice(1), ...asking(10, "Bob", first, farMs).slice(1)],
        handler: "work",
        question: {
          text: "A faster server needs 6 ms instead of 60. How long does Bob wait then?",
          options: [
            { text: "23 ms", reply: "Only the server's share of the time shrinks." },
            { text: "172 ms", reply: "The way there and back still takes 166 ms.", isRight: true },
          ],
        },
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
    ring: withQueues,
    ...timed,
    steps: [
      {
        part: "fix",
        title: "A second server shares the work, and is closer",
        caption:
          "Server 2 stands in Sydney, and has a copy of the price. Such a copy is called a replica. Each customer [asks] the nearest server. Both servers work at the same time, so each customer [sees $10] after 80 ms. That improves scalability and latency.",
        moves: [...bothAsk("Let both ask at once again."), at(80, works(first), works(second)), at(90, allArrive())],
        goal: "rush",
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
          "Will the second server help in a crash too? Server 1 [crashes] again. Ann gets no answer, and [times out]. She tries server 2, and [sees $10]. One part has failed, but the service as a whole has not. This is called fault tolerance, and it improves availability.",
        moves: [
          byStudent(crashes(first), {
            text: "Ann is about to ask. Crash the server that she will try first.",
            hint: "Each customer prefers the nearest server.",
            replies: {
              "crash server 2": "Ann would not even notice, since she asks in her own city first.",
              "cut off server 1": "That is the right server, and Ann could not tell the difference. Now crash it.",
            },
          }),
          ...asksInVain,
          at(260, fires("Ann", "timeout")),
          ...asking(260, "Ann", second, farMs).slice(1),
        ],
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
          "Ann owns the shop, and now the price has two copies. She [raises the price] to $11. Server 1 confirms at once, so she [is done] after 20 ms. Meanwhile [copy $11] is still on its long way to Sydney, and today the network is slow.",
        moves: [
          byStudent(annRaises[0], {
            text: "Raise the price, from Ann's phone.",
            button: "Raise the price",
            hint: "Nothing has to fail this time.",
          }),
          annRaises[1],
          at(30, arrives(first, "Ann")),
        ],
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
          "Server 2 has not heard of the change yet. Bob [sees $10], although Ann's change was done before he asked. A single server would never do that. Only now does [copy $11] arrive. Each computer knows only what messages have told it, and messages can be late or lost. That makes distributed systems hard.",
        moves: [
          byStudent(at(40, asks("Bob")), {
            text: "Ann's change is done. Make Bob see the old price, without any crash or loss.",
            button: "Ask for the price",
            hint: "A slow message is enough. Who should act before it arrives?",
            replies: {
              deliver: "Then server 2 has $11, and it is too late.",
              drop: "Server 2 would keep $10 forever. But you don't need a loss: be quicker than the copy.",
            },
          }),
          ...asking(40, "Bob", second, nearMs).slice(1),
          at(130, arrives(first, second)),
        ],
        goal: "old-price",
        handler: "work",
        verdict: "violated",
      },
    ],
  },
  {
    action: "Fix it: wait for the copy",
    parameters: { servers: 2, waits: true },
    picture: toScale(worldPicture, 32),
    ring: { ...ring, view: "diagram" },
    property: isFresh,
    steps: [
      {
        part: "fix",
        title: "Every fix has a cost",
        caption:
          "Ann [raises the price] again, but now server 1 waits for server 2 to get [copy $11]. Ann [is done] only after server 2 has answered. So Bob [sees $11]. But Ann has waited 186 ms instead of 20, and if either server is down, she can't finish a change. This course is about such trade-offs.",
        moves: [
          ...annRaises,
          byStudent(at(20 + farMs, arrives(first, second)), {
            text: "Ann is waiting. Let her change finish.",
            hint: "What is server 1 waiting for?",
            replies: {
              drop: "Server 1 would wait in vain. Ann would time out and try server 2, which takes much longer.",
              "crash server 2": "Then no answer can come, and Ann waits forever.",
            },
          }),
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
    "distributed versus parallel",
    "loosely coupled",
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
  ring,
  playground: whyDistributePlayground,
  handlers: {
    receive: { file, anchor: "deliver(s, io, from, m) {", handles: ({ kind }) => kind === "deliver" },
    work: { file, anchor: "work(s, io) {", handles: ({ name }) => name === "work" },
    failover: { file, anchor: "timeout(s, io) {", handles: ({ name }) => name === "timeout" },
  },
  runs: [...oneServer, ...twoServers, ...theCost],
};
