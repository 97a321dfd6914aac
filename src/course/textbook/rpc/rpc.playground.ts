import { network, stack } from "../../../model/index.ts";
import { type Parameters, properties } from "../../../tools/checkers/index.ts";
import {
  calls,
  type Deed,
  type Goal,
  type Playground,
  type PlaygroundRun,
  type Request,
} from "../../../tools/lesson-engine/index.ts";
import type { AnyScenario, Snapshot } from "../../../tools/simulator/index.ts";
import { atLeastOnceScenario } from "./at-least-once.scenario.ts";
import { atLeastOnceClient } from "./at-least-once-client.ts";
import { atLeastOnceServer } from "./at-least-once-server.ts";
import { server, serverAndClients } from "./clients.setup.ts";
import { exactlyOnceServer } from "./exactly-once-server.ts";
import { listPicture } from "./likes.picture.ts";
import { executedAtMostOnce } from "./properties.ts";
import type { ServiceMachine } from "./service.ts";
import { type Likes, likes, plainSet, type SharedSet } from "./services.setup.ts";
import { stubPicture } from "./stub.picture.ts";
import { stub } from "./stub.ts";

const ann = "Ann's phone";
const bob = "Bob's phone";
const counter = "a counter of likes";
const list = "a shopping list";
const tables = ["no ids", "ids in memory", "ids on disk"] as const;

const scenarioOf = ({ service, table, retries }: Parameters): AnyScenario => ({
  ...atLeastOnceScenario,
  setup: () => {
    const machine = (service === list ? plainSet : likes(12_300)) as ServiceMachine<unknown>;
    const rules = { restoresAnswers: () => table === tables[2] };
    const serving =
      table === tables[0]
        ? stack(atLeastOnceServer(machine), { links: network("rpc") })
        : stack(exactlyOnceServer(machine, { rules }), { links: network("rpc") });
    const client = atLeastOnceClient({ server, retryMs: 30, rules: { mayRetry: () => retries === true } });
    const calling = stack(stub<Likes & SharedSet>("like", "add", "remove"), {
      calls: stack(client, { links: network("rpc") }),
    });
    return {
      processes: serverAndClients(service === list ? 2 : 1, serving, calling),
      workload: () => [],
      properties: properties(executedAtMostOnce("RPC2")),
    };
  },
});

const requestOf = (text: string, at: string, method: string, ...args: readonly unknown[]): Request => {
  const node = at === ann ? 1 : 2;
  const count = ({ events }: Snapshot, kind: string): number =>
    events.filter((one) => one.kind === kind && one.node === node).length;
  return {
    text,
    at,
    move: (snapshot) => calls(`client ${node}`, method, count(snapshot, "call") + 1, ...args),
    whyNot: (snapshot) => (count(snapshot, "call") > count(snapshot, "answer") ? `${at} is waiting for a reply.` : ""),
  };
};

const runOf = (values: Parameters): PlaygroundRun => {
  const isList = values["service"] === list;
  const clients = isList ? [ann, bob] : [ann];
  return {
    scenario: scenarioOf(values),
    picture: isList ? listPicture : stubPicture,
    properties: [{ id: "RPC2", name: "No call is executed twice", violated: "The server executed one call twice." }],
    clients,
    requests: isList
      ? [requestOf("Ann adds milk", ann, "add", "milk"), requestOf("Bob removes milk", bob, "remove", "milk")]
      : [requestOf("Ann likes", ann, "like")],
    timers: [{ name: "calls.silence", text: "Time out now" }],
    bans: [{ verbs: ["crash"], at: clients, reason: "In this lesson, only the server crashes." }],
  };
};

/** Whether a repeated `add` has put the milk back on the list after a removal. */
const undoesRemoval = ({ events }: Snapshot): boolean => {
  const added = new Set<number>();
  let isListed = false;
  for (const { kind, name, data } of events) {
    // A restart replays all effects from the start.
    if (kind === "recover") added.clear();
    if (kind !== "answer" || name !== "executed") continue;
    const [, call, method] = data as readonly [number, number, string];
    if (method === "add" && added.has(call) && !isListed) return true;
    if (method === "add") added.add(call);
    isListed = method === "add";
  }
  return false;
};

const losesReply = (says: string): readonly Deed[] => [
  { kind: "request", at: ann, says },
  { kind: "drop", message: "reply" },
];
const crashAndRetry: readonly Deed[] = [
  ...losesReply("The server executes the call and saves its id, but the reply is lost."),
  { kind: "crash", at: "server", says: "The server crashes, and restarts before the retry." },
  { kind: "wait", until: 5 },
  { kind: "restart", at: "server" },
  { kind: "wait", until: "returns" },
];

const goals: readonly Goal[] = [
  {
    id: "twice",
    title: "Count it twice",
    text: "Make one press of Ann's like button count twice.",
    hint: "Let the request arrive, and drop the reply. Then wait for the retry.",
    moral:
      "Two copies of one request arrived, and this server executes every copy. That is at-least-once: fine for a read, but wrong for a counter.",
    breaks: "RPC2",
    coach: ({ events }) => (events.some(({ kind }) => kind === "call") ? "" : "Press “Ann likes” to begin."),
    solution: { deeds: losesReply("The server adds 1, but its reply is lost. So the phone will retry.") },
  },
  {
    id: "late-retry",
    title: "The milk comes back",
    text: "Adding to this list is idempotent. Let Ann add milk, and Bob remove it. Then make it come back, without another press by Ann.",
    hint: "Drop the reply to Ann. Bob's call must reach the server before her retry does, so hold the retry back if necessary.",
    moral:
      "Adding twice in a row is harmless, but add, remove, add is not. Idempotence does not protect a write that comes between two copies of a request.",
    settings: { service: list },
    breaks: "RPC2",
    reached: undoesRemoval,
    coach: ({ atFault }) =>
      atFault.size > 0
        ? "A call ran twice, but the milk did not come back. Bob's removal must come between two copies of Ann's request. Press Reset to try again."
        : "",
    solution: {
      deeds: [
        ...losesReply("Ann adds milk, and the reply is lost."),
        { kind: "request", at: bob, says: "Bob removes the milk." },
        { kind: "wait", until: "retries" },
        { kind: "wait", until: "adds milk", says: "Ann's phone still has no reply, so it retries." },
      ],
    },
  },
  {
    id: "forgetful",
    title: "Fool the table",
    text: "The server now keeps the ids of executed requests in memory. Make one like count twice anyway.",
    hint: "The likes are on disk, but the ids are not. Touch the server while the phone waits for a lost reply.",
    moral: "The like survived the crash, but its id did not. The effect and the id must be saved together.",
    settings: { table: tables[1] },
    coach: ({ isUp }) => (isUp(server) ? "" : "The server is down. Restart it, so that it can get another copy."),
    breaks: "RPC2",
    solution: { deeds: crashAndRetry },
  },
  {
    id: "exactly-once",
    title: "Fool the disk",
    text: "The server now writes each like and its id to disk in one record. Make one like count twice.",
    hint: "Is there any moment at which the disk has the like, but not its id?",
    moral:
      "After any crash, the server has both the like and its id, or neither. So a call runs at most once, and retries make it exactly once as soon as a request gets through.",
    settings: { table: tables[2] },
    breaks: "RPC2",
    isImpossible: true,
    solution: { deeds: crashAndRetry },
  },
];

export const rpcPlayground: Playground = {
  caption:
    "Choose what the server remembers, and whether the phone retries. Then drop and duplicate messages, crash the server, and count how often each call is executed.",
  view: "diagram",
  settings: [
    { kind: "choice", name: "service", text: "Service", options: [counter, list] },
    { kind: "choice", name: "table", text: "The server remembers", options: tables },
    { kind: "rule", name: "retries", text: "A phone retries until it has a reply" },
  ],
  run: runOf,
  goals,
};
