import type { SystemModel } from "../../../../model/index.ts";
import {
  alsoChecking,
  arrives,
  at,
  calls,
  crashes,
  fires,
  type Lesson,
  type LessonRun,
  loses,
  starts,
} from "../../../../tools/lesson-engine/index.ts";
import { loggedLinkScenario } from "../logged-link.scenario.ts";
import { perfectLinkScenario } from "../perfect-link.scenario.ts";
import { noDuplication, reliableDelivery } from "../properties.ts";
import { arrivesEventually, linksPlayground, newOnlyOnce, onceAsNew } from "./links.playground.ts";
import { stubbornLinkScenario } from "./lossy-link.scenario.ts";
import { diskPicture, linkPicture } from "./system-models.picture.ts";
import { synchronousScenario } from "./timing.scenario.ts";

const lossy: SystemModel = { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" };
const restarting: SystemModel = { ...lossy, nodes: "crash-recovery" };

const numbering = (model: SystemModel) => ({ model, picture: linkPicture(true), parameters: { n: 2 } });

const pays = at(10, calls("p0", "send", 1, "pay $10"));
const arrival = (ms: number) => at(ms, arrives("p0", "p1"));
const resends = (ms: number, timer = "stubborn.retransmit") => [at(ms, fires("p0", timer)), arrival(ms + 5)];
const restart = [at(30, crashes("p1")), at(40, starts("p1"))];

const once = { ...onceAsNew, id: "PL2", name: "No message is delivered twice" };

const bare: LessonRun = {
  model: lossy,
  picture: linkPicture(false),
  steps: [
    {
      id: "fair-loss",
      part: "watch",
      title: "A fair-loss link delivers only some messages",
      caption:
        "Ann [sends] two payments over a fair-loss link. The link [delivers] the first, which means that it hands [pay $5] to the bank's application. The second one vanishes: [lost pay $10]. We will build a better link on top of this one.",
      moves: [at(1, calls("p0", "send", 1, "pay $5")), arrival(5), pays, loses("p0", "p1")],
      handler: "network",
      question: {
        text: "What does a fair-loss link still promise?",
        options: [
          { text: "Most messages arrive", reply: "It promises no rate. It may lose a thousand in a row." },
          { text: "A message that is sent forever arrives", reply: "That is enough to build on.", isRight: true },
          { text: "The sender learns of a loss", reply: "The link drops messages silently." },
        ],
      },
    },
  ],
};

const stubborn: LessonRun = {
  picture: linkPicture(false),
  model: lossy,
  action: "Try: resend forever",
  scenario: alsoChecking(stubbornLinkScenario, reliableDelivery("PL1"), noDuplication("PL2")),
  parameters: { n: 2 },
  condition: "stubborn link",
  property: once,
  steps: [
    {
      part: "break",
      title: "A stubborn link resends forever",
      caption:
        "A stubborn link uses retransmission. The first copy is lost, but Ann's link [resends] the message again and again. Some copy must get through a fair-loss link, and the bank [delivers] it. The loss is repaired.",
      moves: [pays, loses("p0", "p1"), ...resends(60, "retransmit")],
      handler: "resend",
      verdict: "holds",
      property: arrivesEventually,
    },
    {
      part: "why",
      title: "But every copy that arrives is delivered",
      caption:
        "Ann's link doesn't know that a copy has arrived, so it [resends] again. The bank [delivers] this one too. Ann sent one payment, and pays twice.",
      moves: resends(110, "retransmit"),
      handler: "resend",
      verdict: "violated",
    },
  ],
};

const fixes: readonly LessonRun[] = [
  {
    ...numbering(lossy),
    action: "Fix it: number the messages",
    scenario: perfectLinkScenario,
    property: once,
    steps: [
      {
        part: "fix",
        title: "A perfect link resends, and drops duplicates",
        caption:
          "Each message gets a sequence number: [#0 pay $10]. The bank [delivers] it, remembers the number, and next time [drops the copy]. This deduplication gives a perfect link, also called a reliable link. In practice, an acknowledgement tells Ann when to stop resending.",
        moves: [pays, loses("p0", "p1"), ...resends(60), ...resends(110)],
        handler: "filter",
        verdict: "holds",
      },
    ],
  },
  {
    ...numbering(restarting),
    action: "Next: let nodes restart",
    picture: { ...linkPicture(true), main: "state" },
    condition: "crash-recovery nodes",
    scenario: alsoChecking(perfectLinkScenario, newOnlyOnce),
    property: onceAsNew,
    steps: [
      {
        part: "fix",
        title: "A crash erases the numbers in memory",
        caption:
          "So far, no node has restarted. Under crash-recovery, a node may come back with its disk, but without its memory. The bank [delivers] the payment, [crashes] and [restarts].",
        moves: [pays, arrival(15), ...restart],
        handler: "filter",
        question: {
          text: "Ann's link is still resending. What does the bank do with the next copy?",
          options: [
            {
              text: "It delivers it",
              reply: "The number #0 was only in memory, so the copy looks new.",
              isRight: true,
            },
            { text: "It drops it", reply: "To drop it, the bank would have to remember #0." },
          ],
        },
      },
      {
        part: "fix",
        title: "After a restart, an old copy looks new",
        caption:
          "The bank has forgotten #0, so it [delivers] the payment again. The code of the perfect link is unchanged, but it assumes crash-stop.",
        moves: resends(60),
        handler: "filter",
        verdict: "violated",
      },
    ],
  },
  {
    ...numbering(restarting),
    action: "Fix it: keep a log on disk",
    picture: diskPicture,
    scenario: alsoChecking(loggedLinkScenario, newOnlyOnce),
    property: onceAsNew,
    steps: [
      {
        part: "fix",
        title: "A logged link keeps the numbers on disk",
        caption:
          "A logged link [writes #0] to stable storage before it [delivers]. After the crash, the bank [reads #0] and [replays its log] to rebuild its memory. That books nothing new. When Ann's next copy arrives, the bank [drops the copy].",
        moves: [pays, arrival(15), ...restart, ...resends(110)],
        handler: "log",
        verdict: "holds",
      },
    ],
  },
];

const folder = "src/course/textbook/links";
const isArrival = ({ kind }: { readonly kind: string }): boolean => kind === "deliver";

export const linksLesson: Omit<Lesson, "number"> = {
  id: "links",
  title: "Reliable links",
  problem:
    "The network loses some messages and duplicates others. How can you build a link on it that delivers each message exactly once?",
  rule: "Retransmission turns a fair-loss link into a stubborn link, and deduplication turns that into a perfect link, as long as neither end crashes. If the receiver may restart, it must keep the numbers of the delivered messages in stable storage.",
  keywords: ["stubborn link", "perfect link", "reliable link", "logged link", "retransmission", "duplicates"],
  terms: [
    "fair-loss link",
    "stubborn link",
    "perfect link",
    "retransmission",
    "deduplication",
    "sequence number",
    "crash-recovery",
    "stable storage",
    "deliver",
  ],
  scenario: synchronousScenario,
  property: arrivesEventually,
  playground: linksPlayground,
  handlers: {
    network: {
      file: "src/tools/simulator/network/simulated-network.ts",
      anchor: "transmit(node: SimulatedNode",
      handles: ({ kind }) => kind === "send",
    },
    resend: {
      file: `${folder}/stubborn-link.ts`,
      anchor: "retransmit(s, io) {",
      handles: ({ kind }) => kind === "timer",
    },
    filter: { file: `${folder}/perfect-link.ts`, anchor: "deliver(s, io, from,", handles: isArrival },
    log: { file: `${folder}/logged-link.ts`, anchor: "deliver(s, io, from,", handles: isArrival },
  },
  runs: [bare, stubborn, ...fixes],
};
