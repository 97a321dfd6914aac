import { type AnyProperty, property } from "../../../check/index.ts";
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
} from "../../../lesson/index.ts";
import type { SystemModel } from "../../../model/index.ts";
import { loggedLinkScenario } from "../logged-link.scenario.ts";
import { perfectLinkScenario } from "../perfect-link.scenario.ts";
import { noDuplication, reliableDelivery } from "../properties.ts";
import { stubbornLinkScenario } from "./lossy-link.scenario.ts";
import { diskPicture, linkPicture, timingPicture } from "./system-models.picture.ts";
import { eventuallySynchronousScenario, synchronousScenario } from "./timing.scenario.ts";

const ideal: SystemModel = { network: "reliable", nodes: "crash-stop", timing: "synchronous" };
const slow: SystemModel = { ...ideal, timing: "asynchronous" };
const calming: SystemModel = { ...ideal, timing: "eventually-synchronous" };
const lossy: SystemModel = { ...slow, network: "fair-loss" };
const restarting: SystemModel = { ...lossy, nodes: "crash-recovery" };

const bare = (model: SystemModel) => ({ model, picture: linkPicture(model, false) });
const numbering = (model: SystemModel) => ({ model, picture: linkPicture(model, true), parameters: { n: 2 } });

/** From this time on, the partially synchronous scenario keeps its bound. */
export const calmMs: number = 300;

const pays = at(10, calls("p0", "send", 1, "pay $10"));
const arrival = (ms: number) => at(ms, arrives("p0", "p1"));
const resends = (ms: number, timer = "stubborn.retransmit") => [at(ms, fires("p0", timer)), arrival(ms + 5)];
const restart = [at(30, crashes("p1")), at(40, starts("p1"))];

const arrivesEventually = { id: "PL1", name: "Every message is delivered" };
const once = { id: "PL2", name: "No message is delivered twice" };

const onceAsNew = { id: "new-only-once", name: "No message is delivered as new twice" };
const twice = noDuplication(onceAsNew.id);

/**
 * No duplication, even across restarts. Deliveries in the step of a restart don't count, because they only replay the
 * process's log.
 */
const newOnlyOnce: AnyProperty = property<{ readonly inner: unknown; isRestarting: boolean }>({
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

const models: readonly LessonRun[] = [
  {
    model: ideal,
    picture: timingPicture(ideal),
    steps: [
      {
        part: "watch",
        title: "A model says what may go wrong, in three parts",
        caption:
          "This run assumes the best of the network, the nodes and the timing: see the table. Its timing is synchronous: delays have a known bound, here 10 ms. So [pay $10] must arrive before the [10 ms are over].",
        moves: [pays, arrival(15), at(20)],
        handler: "network",
      },
    ],
  },
  {
    model: slow,
    picture: timingPicture(slow),
    scenario: eventuallySynchronousScenario,
    action: "Next: drop the bound on delays",
    steps: [
      {
        part: "watch",
        title: "Asynchronous timing: delays have no bound",
        caption:
          "The [10 ms are over], and [pay $10] is still on its way. The bank [delivers] it after 30 ms, and it could have taken a day. In this model, waiting never shows that no message was sent.",
        moves: [pays, at(20), arrival(40)],
        handler: "network",
      },
    ],
  },
  {
    model: calming,
    picture: timingPicture(calming, calmMs),
    scenario: eventuallySynchronousScenario,
    action: "Next: a bound that holds later",
    steps: [
      {
        part: "watch",
        title: "Partial synchrony: the bound holds eventually",
        caption:
          "Real networks lie in between. At first there is no bound, and [pay $10] is late. At some time that no node knows, the [network calms down]. From then on every message is in time, like [pay $20].",
        moves: [
          at(calmMs - 25, calls("p0", "send", 1, "pay $10")),
          at(calmMs - 15),
          arrival(calmMs - 5),
          at(calmMs),
          at(calmMs + 5, calls("p0", "send", 1, "pay $20")),
          arrival(calmMs + 10),
          at(calmMs + 15),
        ],
        handler: "network",
      },
    ],
  },
  {
    ...bare(lossy),
    action: "Break it: lose messages",
    condition: "fair-loss network",
    steps: [
      {
        part: "break",
        title: "Network: a fair-loss link may lose messages",
        caption:
          "Ann [sends] once, and the bank gets nothing. A fair-loss link may drop any message, but not all copies of one that is sent forever.",
        moves: [pays, loses("p0", "p1")],
        handler: "network",
        verdict: "violated",
        question: {
          text: "The bank sends no acknowledgement. How many copies must Ann send to be sure that one arrives?",
          options: [
            { text: "Two", reply: "The link may drop both." },
            { text: "A hundred", reply: "That makes a loss unlikely, but the model allows it." },
            { text: "She can never stop", reply: "Unless the bank replies, no number is enough.", isRight: true },
          ],
        },
      },
    ],
  },
];

const stubborn: LessonRun = {
  ...bare(lossy),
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
        "The first copy is lost, but Ann's link [resends] the message again and again. Some copy must get through a fair-loss link, and the bank [delivers] it. The loss is repaired.",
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
          "Each message gets a number: [#0 pay $10]. The bank [delivers] it, keeps the number in memory, and next time [drops the copy]. So a fair-loss link becomes a perfect, or reliable, one: exactly one delivery.",
        moves: [pays, loses("p0", "p1"), ...resends(60), ...resends(110)],
        handler: "filter",
        verdict: "holds",
      },
    ],
  },
  {
    ...numbering(restarting),
    action: "Next: let nodes restart",
    condition: "crash-recovery nodes",
    scenario: alsoChecking(perfectLinkScenario, newOnlyOnce),
    property: onceAsNew,
    steps: [
      {
        part: "fix",
        title: "Nodes: under crash-recovery, memory is lost",
        caption:
          "Under crash-stop, a crashed node stays down. Under crash-recovery it may restart, with its disk but without its memory. The bank [delivers] the payment, [crashes] and [restarts].",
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
        title: "An algorithm is correct only in its model",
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
    picture: diskPicture(restarting),
    scenario: alsoChecking(loggedLinkScenario, newOnlyOnce),
    property: onceAsNew,
    steps: [
      {
        part: "fix",
        title: "A harsher model needs a stronger algorithm",
        caption:
          "A logged link [writes #0] to disk, and then [delivers]. After the crash the bank [reads #0] and [replays its log], so it [drops the copy]. A replay only rebuilds the lost memory: the payment is not delivered as new.",
        moves: [pays, arrival(15), ...restart, ...resends(110)],
        handler: "log",
        verdict: "holds",
      },
    ],
  },
];

const folder = "src/textbook/links";
const isArrival = ({ kind }: { readonly kind: string }): boolean => kind === "deliver";

export const systemModelsLesson: Omit<Lesson, "number"> = {
  id: "system-models",
  title: "System models and links",
  problem:
    "No algorithm survives every failure, so each must state what it assumes. What are the usual assumptions, and how do you get a reliable link from one that loses messages?",
  rule: "A model states what the network, the nodes and the timing may do, and an algorithm is correct only within its model. Resending makes a fair-loss link stubborn; dropping duplicates makes it perfect, as long as no node forgets them in a crash.",
  keywords: [
    "fair-loss link",
    "stubborn link",
    "perfect link",
    "reliable link",
    "crash-stop",
    "crash-recovery",
    "synchronous",
    "asynchronous",
    "partial synchrony",
    "failure model",
  ],
  scenario: synchronousScenario,
  property: arrivesEventually,
  handlers: {
    network: {
      file: "src/simulate/network/simulated-network.ts",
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
  runs: [...models, stubborn, ...fixes],
};
