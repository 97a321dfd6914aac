import {
  arrives,
  calls,
  crashes,
  fires,
  type Lesson,
  type LessonRun,
  loses,
  starts,
} from "../../../tools/lesson-engine/index.ts";
import { addRemoveScenario } from "./add-remove.scenario.ts";
import { atLeastOnceScenario } from "./at-least-once.scenario.ts";
import { exactlyOnceScenario } from "./exactly-once.scenario.ts";
import { ann, client, listPicture, retryPicture } from "./likes.picture.ts";
import { rpcPlayground } from "./rpc.playground.ts";

const like = calls(client, "like", 1);
const request = arrives(client, "server");
const reply = arrives("server", client);
const replyLost = [request, loses("server", client)];
const retry = [fires(client, "calls.silence"), request, reply];
const retryWithTable = [fires(client, "calls.calls.silence"), request, reply];

const withCounter: readonly LessonRun[] = [
  {
    steps: [
      {
        part: "watch",
        title: "A remote call looks like a function call",
        caption:
          "Ann's app [calls like()], but the function runs on the server. This is a remote procedure call (RPC). A stub on the phone turns the call into [request #1]. The server [adds 1] to the post's likes, and the call [returns 12,301].",
        moves: [like, request, reply],
        handler: "execute",
      },
    ],
  },
  {
    action: "Next: lose the request",
    steps: [
      {
        part: "watch",
        title: "A retry repairs a lost request",
        caption:
          "Start again from 12,300 likes. The network drops the first message ([lost request #1]), so the phone [retries] until it has a reply. This is called at-least-once semantics: a call that returns has run once, or more often.",
        moves: [like, loses(client, "server"), ...retry],
        handler: "retry",
        verdict: "holds",
      },
    ],
  },
  {
    action: "Break it: lose the reply",
    condition: "the reply is lost",
    steps: [
      {
        part: "break",
        title: "A lost reply looks like a lost request",
        caption:
          "This time the server [adds 1], but its answer is dropped. The phone sees the same silence as before, so it will retry. This server executes every request that it receives.",
        moves: [like, ...replyLost],
        handler: "execute",
        question: {
          text: "How many likes does the post have after the retry?",
          options: [
            { text: "12,300", reply: "Losing the reply doesn't undo the first execution." },
            { text: "12,301", reply: "This server doesn't notice that it has seen the request before." },
            { text: "12,302", reply: "The server has 12,301 already, and adds 1 again.", isRight: true },
          ],
        },
      },
      {
        part: "why",
        title: "The retry executes the call twice",
        caption:
          "Ann pressed once, but the server [adds 1] a second time, and the call [returns 12,302]. Had it been a payment, Ann would have paid twice.",
        moves: retry,
        handler: "execute",
        verdict: "violated",
      },
    ],
  },
];

const withSet: LessonRun = {
  action: "Fix 1: make a repeat harmless",
  steps: [
    {
      part: "fix",
      title: "Fix 1: keep a set of users, not a counter",
      caption:
        "Now the app [calls likeAs(Ann)], and the server [adds Ann] to a set. The number of likes is the size of that set. Again the reply is lost.",
      moves: [calls(client, "likeAs", 1, ann), ...replyLost],
      handler: "set",
      question: {
        text: "The server executes the retry too. How many likes does the post have then?",
        options: [
          { text: "12,301", reply: "A set contains Ann at most once.", isRight: true },
          { text: "12,302", reply: "Look at the set: Ann is in it already." },
        ],
      },
    },
    {
      part: "fix",
      title: "An idempotent call can safely run twice in a row",
      caption:
        "The server [adds Ann] again, which changes nothing, and the call [returns 12,301]. An operation is idempotent if doing it twice in a row has the same effect as doing it once. “Set x to 5” is idempotent, but “add 1” is not.",
      moves: retry,
      handler: "set",
      verdict: "holds",
    },
  ],
};

const bob = "client 2";
const bobCalls = (method: string, call: number) => [
  calls(bob, method, call, "milk"),
  arrives(bob, "server"),
  arrives("server", bob),
];

const lateRetry: LessonRun = {
  action: "Break it: another write comes between",
  condition: "two clients",
  scenario: addRemoveScenario,
  parameters: { set: "elements only" },
  picture: listPicture,
  property: {
    id: "removed-stays-removed",
    name: "A removed item stays removed",
    violated: "Bob removed the milk, but Ann's old request brought it back.",
  },
  steps: [
    {
      id: "write-between",
      part: "break",
      title: "Another client writes before the retry",
      caption:
        "Ann and Bob share a shopping list, which is a set too. The server [adds milk] for Ann, but its reply is lost. Bob buys the milk and [calls remove()], so the server [removes milk].",
      moves: [calls(client, "add", 1, "milk"), ...replyLost, ...bobCalls("remove", 1)],
      handler: "execute",
      question: {
        text: "Ann's phone now retries. What is on the list afterwards?",
        options: [
          { text: "Nothing", reply: "This server can't tell the retry from a new request." },
          { text: "Milk", reply: "The set has no milk at the moment, so adding it has an effect.", isRight: true },
        ],
      },
    },
    {
      id: "late-retry",
      part: "why",
      title: "A late retry undoes a later write",
      caption:
        "The phone [retries], and the server [adds milk] again. Bob [sees milk], and buys it a second time. Idempotence makes a repeat harmless only if no conflicting write comes between the two copies.",
      moves: [...retry, ...bobCalls("has", 2)],
      handler: "execute",
      verdict: "violated",
    },
  ],
};

const withTable: readonly LessonRun[] = [
  {
    action: "Fix 2: recognize the repeat",
    scenario: exactlyOnceScenario,
    parameters: { clients: 1 },
    steps: [
      {
        part: "fix",
        title: "Fix 2: save the reply under the request's id",
        caption:
          "The general fix is deduplication, and it works even for the counter. The server [adds 1] as before. But it also saves its reply in a table, under the id of [request #1].",
        moves: [like, ...replyLost],
        handler: "deduplicate",
      },
      {
        part: "fix",
        title: "A known id gets the saved reply",
        caption:
          "The retry is [request #1] again. The server [finds the id] in its table, and only repeats the saved reply. The table gives at-most-once semantics, and retries give at-least-once. Together they give exactly-once: a call that returns has taken effect once.",
        moves: retryWithTable,
        handler: "deduplicate",
        verdict: "holds",
      },
    ],
  },
  {
    action: "Next: crash the server",
    scenario: exactlyOnceScenario,
    parameters: { clients: 1 },
    steps: [
      {
        part: "fix",
        title: "The table must survive a crash",
        caption:
          "The server writes the like and its id to disk in one record. It [crashes], [restarts] and rebuilds the table from disk. So it still [finds the id] of the retry, and the call [returns 12,301].",
        moves: [like, ...replyLost, crashes("server"), starts("server"), ...retryWithTable],
        handler: "restore",
        verdict: "holds",
      },
    ],
  },
];

const folder = "src/course/textbook/rpc";
const delivery = "deliver(s, io, from, message) {";

export const rpcLesson: Omit<Lesson, "number"> = {
  id: "rpc",
  title: "RPC, retries and idempotence",
  problem:
    "A client that gets no reply must retry, or its request may never run. How can it retry without the server doing the work twice?",
  rule: "Retrying until a reply comes gives at-least-once semantics. Saving each reply under its request's id, atomically with the effect, gives at-most-once. Both together give exactly-once for every call that returns. Idempotence alone is not enough: a late retry can undo another write.",
  keywords: ["remote procedure call", "idempotent", "at-least-once", "at-most-once", "exactly-once", "deduplication"],
  scenario: atLeastOnceScenario,
  parameters: { clients: 1 },
  terms: ["RPC", "stub", "retry", "at-least-once", "idempotent", "deduplication", "at-most-once", "exactly-once"],
  property: {
    id: "one-like-each",
    name: "One press adds at most one like",
    violated: "Ann pressed once, but the post got two likes.",
    holds: "Ann pressed once, and the post got one like.",
  },
  playground: rpcPlayground,
  picture: retryPicture,
  handlers: {
    execute: {
      file: `${folder}/at-least-once-server.ts`,
      anchor: delivery,
      handles: ({ name }) => name === "executed",
    },
    retry: {
      file: `${folder}/at-least-once-client.ts`,
      anchor: "silence(s, io, call) {",
      handles: ({ kind }) => kind === "timer",
    },
    set: { file: `${folder}/services.setup.ts`, anchor: "likeAs: ({", handles: ({ name }) => name === "executed" },
    deduplicate: {
      file: `${folder}/exactly-once-server.ts`,
      anchor: delivery,
      handles: ({ kind, node }) => kind === "deliver" && node === 0,
    },
    restore: {
      file: `${folder}/exactly-once-server.ts`,
      anchor: "start(s, io) {",
      handles: ({ kind }) => kind === "recover",
    },
  },
  runs: [...withCounter, withSet, lateRetry, ...withTable],
};
