/* The eight small programs, as a student can run them. */

import type { EventId, Signed } from "../../../model/index.ts";
import {
  calls,
  leaves,
  type PlaygroundRun,
  type Request,
  starts,
  together,
} from "../../../tools/lesson-engine/index.ts";
import { neverMs } from "../../../tools/lesson-engine/input-steps.ts";
import { forged } from "../../../tools/simulator/faults/traitors/knowledge.ts";
import type { AnyScenario, Snapshot } from "../../../tools/simulator/index.ts";
import { countCalls } from "../count-calls.playground.ts";
import { withRules } from "../with-rules.playground.ts";
import { administratorScenario } from "./administrator.scenario.ts";
import { infiniteBandwidthScenario } from "./bandwidth.scenario.ts";
import {
  addressPicture,
  bytesPicture,
  downloadPicture,
  firewallPicture,
  orderPicture,
  paymentPicture,
  queryPicture,
  type SignedPayment,
  streamPicture,
} from "./fallacies.picture.ts";
import { homogeneousScenario } from "./homogeneous.scenario.ts";
import { latencyScenario } from "./latency.scenario.ts";
import { reliableScenario } from "./reliable.scenario.ts";
import { secureScenario } from "./secure.scenario.ts";
import { topologyScenario } from "./topology.scenario.ts";
import { transportCostScenario } from "./transport-cost.scenario.ts";

export const orderArrives = {
  id: "PL1",
  name: "Every order is shipped",
  violated: "The order is gone, and the shop will never send it again.",
  holds: "The order was shipped once.",
} as const;
export const isGenuine = {
  id: "AL3",
  name: "The bank books only what Bob sent",
  violated: "The bank booked a payment that Bob never made.",
} as const;
export const isBookedOnce = {
  id: "AL2",
  name: "No payment is booked twice",
  violated: "Bob paid once, but the bank booked it twice.",
} as const;
export const portStaysOpen = {
  id: "KEPT",
  name: "An opened port stays open",
  violated: "One admin's change has undone the other's.",
} as const;

/** A request that its process makes only once. */
const once = (text: string, at: string, process: string, request: string, ...args: readonly unknown[]): Request => ({
  text,
  at,
  move: calls(process, request, ...args),
  whyNot: ({ events, names }: Snapshot) =>
    events.some(({ kind, node }) => kind === "call" && names[node!] === process) ? "Press Reset to repeat this." : "",
});

const withBug = (scenario: AnyScenario, isCareful: boolean, bug: string): AnyScenario =>
  withRules(scenario, isCareful ? {} : { bug });

/** The link takes one frame at a time, and needs 90 ms for each. */
const slowLink = (): NonNullable<PlaygroundRun["delayMs"]> => {
  // The delay of a message is asked for several times, but the message occupies the link only once.
  const arrivalsMs = new Map<EventId, number>();
  return (_from, _to, { id, at }) =>
    arrivalsMs.getOrInsertComputed(id, () => Math.max(at, ...arrivalsMs.values()) + 90) - at;
};

/** The service moves only when the student says so. */
const movedByHand: AnyScenario = {
  ...topologyScenario,
  setup: (...settings) => {
    const setup = topologyScenario.setup(...settings);
    const processes = setup.processes.map((one) => ({
      ...one,
      ...(one.startsAtMs !== undefined && { startsAtMs: neverMs }),
      ...(one.leavesAtMs !== undefined && { leavesAtMs: neverMs }),
    }));
    return { ...setup, processes };
  },
};

export const programNames = {
  shop: "a shop and its warehouse (1)",
  page: "a page and its database (2)",
  camera: "a camera on a slow link (3)",
  bank: "a customer and a bank (4)",
  service: "a service that moves (5)",
  firewall: "a firewall with two admins (6)",
  download: "a file on a metered link (7)",
  numbers: "two kinds of computer (8)",
} as const;

const { shop, page, camera, bank, service, firewall, download, numbers } = programNames;

/** Each takes whether the program takes precautions, and the latency of the web page's database. */
export const programs: { readonly [name: string]: (isCareful: boolean, latencyMs: number) => PlaygroundRun } = {
  [shop]: (isCareful) => ({
    scenario: withRules(reliableScenario, isCareful ? {} : { givesUp: () => true }),
    picture: orderPicture,
    properties: [orderArrives],
    delayMs: () => 20,
    msPerSecond: 12,
    requests: [once("Send the order", "shop", "shop", "send", 1, "order 1")],
    timers: [{ name: "retransmit", text: "Time out now" }],
  }),
  [page]: (isCareful, latencyMs) => ({
    scenario: withBug(latencyScenario, isCareful, "one-query-per-row"),
    picture: { ...queryPicture, legend: "The page needs three rows.", msPerRow: 60, time: (ms) => `${ms} ms` },
    properties: [{ id: "FAST", name: "The page loads within 400 ms" }],
    delayMs: () => latencyMs,
    msPerSecond: 100,
    requests: [once("Load the page", "web", "web", "load", [1, 2, 3])],
  }),
  [camera]: (isCareful) => ({
    scenario: withBug(infiniteBandwidthScenario, isCareful, "no-back-pressure"),
    picture: { ...streamPicture, time: (ms) => `${ms} ms` },
    properties: [{ id: "FRESH", name: "A frame is at most 270 ms old" }],
    delayMs: slowLink(),
    msPerSecond: 45,
    requests: [
      {
        text: "Take a frame",
        at: "camera",
        move: (snapshot) => calls("camera", "send", 1, `frame ${countCalls(snapshot, "send") + 1}`),
      },
    ],
  }),
  [bank]: (isCareful) => ({
    scenario: withRules(secureScenario, isCareful ? {} : { isMadeBy: () => true, isNew: () => true }),
    picture: paymentPicture,
    properties: [isGenuine, isBookedOnce],
    msPerSecond: 3,
    requests: [once("Pay $10", "Bob", "customer", "send", 1, { pay: 10 })],
    lies: ({ data }) => {
      const signed = data as Signed<SignedPayment["body"]>;
      // A simulated proof names only its signer, so the old one would be valid for any body.
      const message = forged({ ...signed, body: { ...signed.body, message: { pay: 900 } } });
      return [{ text: "Make it $900", message }];
    },
  }),
  [service]: (isCareful) => ({
    scenario: withBug(movedByHand, isCareful, "caches-address-forever"),
    picture: addressPicture,
    properties: [{ id: "TERM", name: "Bob gets his page" }],
    delayMs: () => 10,
    msPerSecond: 20,
    requests: [
      { text: "Get the page", at: "Bob", move: calls("client", "get") },
      { text: "Move the shop", at: "old host", move: together(leaves("old host"), starts("new host")) },
    ],
    bans: [{ verbs: ["restart"], reason: "Press “Move the shop” to start the new host." }],
    opening: [{ kind: "wait", until: 20 }],
  }),
  [firewall]: (isCareful) => ({
    scenario: withBug(administratorScenario, isCareful, "overwrites-configuration"),
    picture: firewallPicture,
    properties: [portStaysOpen],
    requests: [1, 2].map((admin) =>
      once(`Open port 8${admin}`, admin === 1 ? "Ann" : "Cem", `admin ${admin}`, "open", 80 + admin),
    ),
  }),
  [download]: (isCareful) => ({
    scenario: withBug(transportCostScenario, isCareful, "downloads-every-time"),
    picture: downloadPicture,
    properties: [{ id: "COST", name: "Bob downloads at most 2,500 bytes" }],
    requests: [{ text: "Check the catalogue", at: "Bob", move: calls("client", "poll") }],
  }),
  [numbers]: (isCareful) => ({
    scenario: withBug(homogeneousScenario, isCareful, "host-byte-order"),
    picture: bytesPicture,
    properties: [{ id: "PL3", name: "The server reads the number that was sent" }],
    requests: [0, 257, 513, 514].map((value) => ({
      text: `Send ${value}`,
      at: "laptop",
      move: calls("laptop", "send", 1, value),
    })),
  }),
};
