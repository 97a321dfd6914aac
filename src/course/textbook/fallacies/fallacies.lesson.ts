import {
  allArrive,
  arrives,
  at,
  calls,
  drains,
  fires,
  type Lesson,
  type LessonRun,
  type LessonStep,
  leaves,
  loses,
  type Move,
  starts,
  summary,
  together,
} from "../../../tools/lesson-engine/index.ts";
import { administratorScenario } from "./administrator.scenario.ts";
import { withAttacker } from "./attacker.setup.ts";
import { infiniteBandwidthScenario } from "./bandwidth.scenario.ts";
import {
  addressPicture,
  attackPicture,
  bytesPicture,
  downloadPicture,
  firewallPicture,
  orderPicture,
  queryPicture,
  streamPicture,
} from "./fallacies.picture.ts";
import { fallaciesPlayground } from "./fallacies.playground.ts";
import { loadsQuickly, roundTrip, startsPage } from "./far-database.setup.ts";
import { homogeneousScenario } from "./homogeneous.scenario.ts";
import { latencyScenario } from "./latency.scenario.ts";
import { isBookedOnce, orderArrives, portStaysOpen } from "./programs.playground.ts";
import { reliableScenario } from "./reliable.scenario.ts";
import { topologyScenario } from "./topology.scenario.ts";
import { transportCostScenario } from "./transport-cost.scenario.ts";

const model = { timing: "asynchronous" } as const;
const orders = calls("shop", "send", 1, "order 1");
const orderLost = [orders, loses("shop", "warehouse"), fires("shop", "retransmit")];
const orderShipped = [arrives("shop", "warehouse"), arrives("warehouse", "shop")];
const frames = [1, 2, 3, 4];
const framesTaken = frames.map((frame) => at(20 * frame - 19, calls("camera", "send", 1, `frame ${frame}`)));
const poll = [calls("client", "poll"), arrives("client", "server"), arrives("server", "client")];
const inVain = [arrives("client", "old host"), fires("client", "timeout")];

/** A run in which a program relies on one fallacy, and fails. */
const refuting = (run: Omit<LessonRun, "steps">, step: Omit<LessonStep, "part"> & Partial<LessonStep>): LessonRun => ({
  model,
  ...run,
  steps: [{ part: "break", verdict: "violated", ...step }],
});

const fallacies: readonly LessonRun[] = [
  refuting(
    { action: "Break it: leave the laptop", bug: "fire-and-forget" },
    {
      title: "Fallacy 1: “The network is reliable”",
      caption:
        "In production, a switch restarts at the wrong moment: [lost order]. This shop sends each order only once, and then [forgets it]. The customer waits forever. The remedy is to retransmit until an acknowledgement arrives.",
      moves: orderLost,
      handler: "retransmit",
      question: {
        text: "Suppose that the shop retransmits. What happens if only the acknowledgement is lost?",
        options: [
          { text: "Nothing", reply: "The shop can't tell a lost acknowledgement from a lost order." },
          { text: "The order arrives twice", reply: "So the warehouse must recognize a duplicate.", isRight: true },
        ],
      },
    },
  ),
  refuting(
    {
      action: "Next: move the database away",
      scenario: latencyScenario,
      bug: "one-query-per-row",
      picture: queryPicture,
      property: loadsQuickly,
    },
    {
      title: "Fallacy 2: “Latency is zero”",
      caption:
        "A loop with one query for each row costs nothing on a laptop. With the database in Sydney, each row costs a round trip, and the web server [shows the page] after 498 ms, when 400 were allowed. The remedy is to ask for all rows at once.",
      moves: [startsPage, ...[0, 1, 2].flatMap(roundTrip)],
      handler: "latency",
      question: {
        text: "You buy ten times the bandwidth. How long does this page take now?",
        options: [
          { text: "About 50 ms", reply: "The rows are tiny. The time goes into travelling to Sydney and back." },
          { text: "Still about 500 ms", reply: "Bandwidth does not shorten a round trip.", isRight: true },
        ],
      },
    },
  ),
  refuting(
    {
      action: "Next: use a slow link",
      scenario: infiniteBandwidthScenario,
      bug: "no-back-pressure",
      picture: streamPicture,
      property: {
        id: "FRESH",
        name: "A frame is at most 270 ms old",
        violated: "Frame 4 was 300 ms old when it was shown.",
      },
    },
    {
      title: "Fallacy 3: “Bandwidth is infinite”",
      caption:
        "A live picture may be 270 ms old. This camera sends a frame every 20 ms, but its link needs 90 ms for each. The frames queue up, so [frame 4] takes 300 ms. The remedy is back-pressure: send only as fast as the link can carry.",
      moves: [...framesTaken, ...frames.map((frame) => at(90 * frame + 1, arrives("camera", "viewer")))],
      handler: "bandwidth",
      question: {
        text: "Would a larger buffer at the camera keep the frames fresh?",
        options: [
          { text: "Yes", reply: "A buffer only holds the queue. The link still needs 90 ms for each frame." },
          { text: "No", reply: "The queue would only grow longer. The camera must send less.", isRight: true },
        ],
      },
    },
  ),
  refuting(
    {
      action: "Next: add an attacker",
      condition: "with an attacker",
      scenario: withAttacker({ isNew: () => true }),
      picture: attackPicture,
      property: isBookedOnce,
    },
    {
      title: "Fallacy 4: “The network is secure”",
      caption:
        "An attacker on the path sees [pay $10], [records it], and later [replays it]. This bank checks only the signature, so it [books $10] twice. The remedy is to authenticate each message together with a number that is accepted only once, as TLS does.",
      moves: [
        calls("customer", "send", 1, { pay: 10 }),
        arrives("customer", "attacker"),
        arrives("attacker", "bank"),
        calls("attacker", "replay"),
        arrives("attacker", "bank"),
      ],
      handler: "secure",
      question: {
        text: "Would it be enough to encrypt the signed payment?",
        options: [
          { text: "Yes", reply: "The attacker doesn't have to read a message to send it again." },
          { text: "No", reply: "A copy decrypts to the same valid payment.", isRight: true },
        ],
      },
    },
  ),
  refuting(
    {
      action: "Next: move the service",
      scenario: topologyScenario,
      bug: "caches-address-forever",
      picture: addressPicture,
      property: {
        id: "TERM",
        name: "The client gets its page",
        pending: "The service is running, but the client never finds it.",
      },
    },
    {
      title: "Fallacy 5: “The topology doesn't change”",
      caption:
        "The old host [leaves], and a new one [starts] and registers in DNS. But the client keeps the address that it once looked up. It [times out], and retries the same dead host. The remedy is to look the address up again after a failure.",
      moves: [
        summary("the client finds the old host, and gets a page", drains(), calls("client", "get"), drains()),
        at(100, leaves("old host"), starts("new host")),
        arrives("new host", "DNS"),
        calls("client", "get"),
        ...inVain,
        arrives("client", "old host"),
      ],
      handler: "topology",
      verdict: "pending",
    },
  ),
  refuting(
    {
      action: "Next: hire a second admin",
      scenario: administratorScenario,
      bug: "overwrites-configuration",
      picture: firewallPicture,
      property: portStaysOpen,
    },
    {
      title: "Fallacy 6: “There is one administrator”",
      caption:
        "Two admins each [read] the list of open ports, add one, and write the list back. The firewall first [allows 81], and then only [allows 82]. The remedy is to reject a change that is based on an old version.",
      moves: [
        together(calls("admin 1", "open", 81), calls("admin 2", "open", 82)),
        allArrive(),
        allArrive(),
        arrives("admin 1", "firewall"),
        arrives("admin 2", "firewall"),
      ],
      handler: "administrator",
      question: {
        text: "Port 81 is closed again. Which admin gets an error?",
        options: [
          { text: "Admin 1", reply: "That write succeeded. It was overwritten only later." },
          { text: "Admin 2", reply: "This firewall accepts any list, however old its basis is." },
          { text: "Neither", reply: "Both writes succeed, so the update is lost silently.", isRight: true },
        ],
      },
    },
  ),
  refuting(
    {
      action: "Next: read the bill",
      scenario: transportCostScenario,
      bug: "downloads-every-time",
      picture: { ...downloadPicture, main: "state" },
      property: {
        id: "COST",
        name: "The client downloads at most 2,500 bytes",
        violated: "All three answers were right, but the budget is spent.",
      },
    },
    {
      title: "Fallacy 7: “Transport costs nothing”",
      caption:
        "Each byte costs money and battery, and this client can pay for 2,500. It checks a [file] for changes, and downloads all of it every time. The remedy is a cache: the client names the version that it has, and the server answers “unchanged”.",
      moves: [...poll, ...poll, ...poll],
      handler: "cost",
    },
  ),
  refuting(
    {
      action: "Next: buy a different computer",
      scenario: homogeneousScenario,
      bug: "host-byte-order",
      picture: bytesPicture,
      property: {
        id: "PL3",
        name: "The server reads the number that was sent",
        violated: "The laptop sent 1, but the server read 256.",
      },
    },
    {
      part: "why",
      title: "Fallacy 8: “The network is homogeneous”",
      caption:
        "The laptop [sends 1] with the low byte first: [01 00]. This server expects the high byte first, and [reads 256]. The remedy is an agreed format. Like the other seven, this assumption is true on one laptop, so the tests there all passed.",
      moves: [calls("laptop", "send", 1, 1), arrives("laptop", "server")],
      handler: "homogeneous",
    },
  ),
];

/** Repeats the run of a fallacy, with a program that takes precautions. `moves` gets the moves of the failed run. */
const remedy = (
  fallacy: number,
  action: string,
  step: Pick<LessonStep, "title" | "caption" | "story">,
  moves: (failed: readonly Move[]) => readonly Move[],
): LessonRun => {
  const { bug: _bug, condition: _condition, steps, ...run } = fallacies[fallacy - 1]!;
  const { question: _question, ...failed } = steps[0]!;
  const fixed = { id: `remedy-${fallacy}`, part: "fix", verdict: "holds", moves: moves(failed.moves) } as const;
  return { ...run, action, steps: [{ ...failed, ...step, ...fixed }] };
};

const remedies: readonly LessonRun[] = [
  remedy(
    3,
    "Next: fix the camera",
    {
      title: "Remedy 3: send only what the link can carry",
      caption:
        "This camera waits until [frame 1] is acknowledged, and then sends its newest picture, [frame 4]. It skips frames 2 and 3, so no queue can form.",
      story: "Frame 4 was only 135 ms old when it was shown.",
    },
    () => [
      ...framesTaken,
      at(91, arrives("camera", "viewer")),
      at(106, allArrive()),
      at(196, arrives("camera", "viewer")),
    ],
  ),
  {
    ...remedy(
      4,
      "Next: fix the bank",
      {
        title: "Remedy 4: accept each signed number only once",
        caption:
          "The customer signs each payment together with a number. The attacker [replays it] as before, but this bank has already seen that number. It [books $10] once, and ignores the copy.",
        story: "The customer paid once, and the bank booked it once.",
      },
      (failed) => failed,
    ),
    scenario: withAttacker({}),
  },
  remedy(
    5,
    "Next: fix the client",
    {
      title: "Remedy 5: look the address up again",
      caption:
        "The service moves, and the client [times out] as before. But now it doubts its address, and asks DNS: [where?] It learns of the [new host], and [gets the page].",
      story: "The client found the service at its new address.",
    },
    (failed) => [
      summary("the service moves", ...failed.slice(0, 3)),
      ...failed.slice(3, -1),
      allArrive(),
      allArrive(),
      allArrive(),
      allArrive(),
    ],
  ),
  remedy(
    6,
    "Next: fix the firewall",
    {
      title: "Remedy 6: reject a change to an old version",
      caption:
        "Each write names the version that it is based on. The firewall rejects the outdated [write {82}], and answers with the current list, [{81}]. Admin 2 tries again, and the firewall [allows 81, 82].",
      story: "Both ports are open.",
    },
    (failed) => [...failed, allArrive(), allArrive(), allArrive()],
  ),
];

const onArrivalIn = (file: string, anchor = "deliver(s, io") => ({
  file: `src/course/textbook/${file}.ts`,
  anchor,
  handles: ({ kind }: { readonly kind: string }) => kind === "deliver",
});

export const fallaciesLesson: Omit<Lesson, "number"> = {
  id: "fallacies",
  title: "The eight fallacies",
  problem:
    "A program passes every test on your laptop, and fails on a real network. Which assumptions did you make without noticing?",
  rule: "Don't assume that the network is reliable, that latency is zero, that bandwidth is infinite, that the network is secure, that the topology doesn't change, that there is one administrator, that transport costs nothing, or that the network is homogeneous.",
  keywords: ["fallacies of distributed computing", "fallacy", "Deutsch", "false assumptions"],
  terms: ["eight fallacies", "acknowledgement", "round trip", "back-pressure", "signature"],
  scenario: reliableScenario,
  model,
  property: orderArrives,
  picture: orderPicture,
  playground: fallaciesPlayground,
  handlers: {
    receive: onArrivalIn("links/acknowledged-link"),
    retransmit: {
      file: "src/course/textbook/links/acknowledged-link.ts",
      anchor: "retransmit(s, io) {",
      handles: ({ kind }) => kind === "timer",
    },
    latency: onArrivalIn("fallacies/latency.scenario", "whenever(s, io) {"),
    bandwidth: onArrivalIn("fallacies/bandwidth.scenario", "whenever(s, io) {"),
    secure: onArrivalIn("links/authenticated-link"),
    topology: {
      file: "src/course/textbook/fallacies/topology.scenario.ts",
      anchor: "timeout(s, io) {",
      handles: ({ kind }) => kind === "timer",
    },
    administrator: onArrivalIn("fallacies/administrator.scenario"),
    cost: onArrivalIn("fallacies/transport-cost.scenario"),
    homogeneous: onArrivalIn("fallacies/homogeneous.scenario", "deliver(_s, io"),
  },
  runs: [
    {
      bug: "fire-and-forget",
      condition: "on one laptop",
      steps: [
        {
          part: "watch",
          title: "On a laptop, careless code works",
          caption:
            "A shop sends an [order], and the warehouse [ships]. In a test on one laptop, this never fails. Engineers at Sun Microsystems listed eight assumptions that such tests hide: the eight fallacies of distributed computing. We will break a program with each.",
          moves: [orders, ...orderShipped],
          handler: "receive",
        },
      ],
    },
    ...fallacies,
    {
      action: "Fix it: expect the fault",
      steps: [
        {
          part: "fix",
          title: "Remedy 1: expect the loss, and test with it",
          caption:
            "Back to the shop, and to its [lost order]. This version expects losses: it [times out], and sends the [order] again until it has an [ack]. Only a test that loses a message can tell the two versions apart.",
          moves: [...orderLost, ...orderShipped],
          handler: "retransmit",
          verdict: "holds",
        },
      ],
    },
    ...remedies,
  ],
};
