import { type AnyProperty, property } from "../../../tools/checkers/index.ts";
import {
  alsoChecking,
  arrives,
  calls,
  crashes,
  fires,
  type Lesson,
  type LessonRun,
  type LessonStep,
  loses,
  summary,
} from "../../../tools/lesson-engine/index.ts";
import { client, silencePicture } from "./likes.picture.ts";
import { noReplyPlayground, timeoutMeansNotStored } from "./no-reply.playground.ts";
import { noReplyScenario } from "./no-reply.scenario.ts";

const likes = (post: number) => calls(client, "like", post);
const request = arrives(client, "server");
const reply = arrives("server", client);
const stores = fires("server", "work");
const timeout = fires(client, "calls.deadline");

/** The first call also asks the server for its incarnation. */
const firstLike = [likes(1), request, reply, request, stores];

const watch: readonly LessonStep[] = [
  {
    part: "watch",
    title: "The phone can't see what the server does",
    caption:
      "The threads of a parallel program share one memory, but a client and a server share only messages. Ann [likes post 1], and the server [stores the like]. Her phone doesn't know that yet, because [reply 1] is still on its way.",
    moves: firstLike,
    handler: "work",
  },
  {
    part: "watch",
    title: "The reply is the phone's only evidence",
    caption:
      "When [reply 1] arrives, the call is [done]. If no reply comes, the phone can't wait forever. After a fixed time it gives up: a timeout.",
    moves: [reply],
    handler: "reply",
  },
];

const silences: readonly LessonStep[] = [
  {
    part: "break",
    title: "Cause 1: the request is lost",
    caption:
      "Ann likes another post, but the network drops the message: [lost request 2]. The server stores nothing. The phone waits until its [timeout].",
    moves: [summary("request 1 succeeds, as before", ...firstLike, reply), likes(2), loses(client, "server"), timeout],
    handler: "deadline",
  },
  {
    part: "break",
    title: "Cause 2: the network is only slow",
    caption:
      "Ann [likes post 3]. This time nothing is lost or broken, but the network is congested. At the [timeout], [request 3] is still on its way.",
    moves: [likes(3), timeout],
    handler: "deadline",
    question: {
      text: "The phone has given up. Can the server still store this like?",
      options: [
        { text: "Yes", reply: "The timeout happens on the phone. It doesn't call the request back.", isRight: true },
        { text: "No", reply: "Look at the dashed arrow: the request can still arrive." },
      ],
    },
  },
  {
    part: "break",
    title: "A timeout cancels nothing",
    caption:
      "The server gets [request 3] after the phone has given up, and [stores the like]. The phone no longer waits for [reply 3], and ignores it.",
    moves: [request, stores, reply],
    handler: "work",
    verdict: "violated",
    question: {
      text: "The next request arrives in time, but its reply is lost. What does the phone see?",
      options: [
        { text: "An error: “reply lost”", reply: "The network drops a message without notifying anyone." },
        { text: "The same timeout", reply: "Nothing reaches the phone, just as with a lost request.", isRight: true },
      ],
    },
  },
  {
    part: "break",
    title: "Cause 3: the reply is lost",
    caption:
      "The server [stores the like] at once, but the network drops the answer: [lost reply 4]. The phone sees the same [timeout]. If it now told Ann “your like was not stored”, it would be wrong.",
    moves: [likes(4), request, stores, loses("server", client), timeout],
    handler: "deadline",
    verdict: "violated",
  },
  {
    part: "break",
    title: "Cause 4: the server crashes",
    caption:
      "The server [crashes], while the phone keeps waiting until its [timeout]. This is a partial failure: one part of the system stops, and the rest keeps running. A program on one computer would have stopped as a whole.",
    moves: [likes(5), request, crashes("server"), timeout],
    handler: "deadline",
    story: "This like was not stored, but likes 3 and 4 were, although they timed out too.",
    verdict: "violated",
  },
];

const condition = "messages and machines fail";

/** The same run again, so that its table can be the main picture. */
const comparison: LessonRun = {
  action: "See why: compare the causes",
  condition,
  picture: { ...silencePicture, main: "state" },
  steps: [
    {
      part: "why",
      title: "Four causes, and all look the same",
      caption:
        "Compare requests 2 to 5 in the table. Two likes were stored and two were not, yet the phone saw the same timeout each time. It can't even tell whether the server got [request 5].",
      moves: [
        summary("requests 1 to 4, as before", ...silences.slice(0, -1).flatMap(({ moves }) => moves)),
        ...silences.at(-1)!.moves,
      ],
      story: "The phone gave up on likes 3 and 4, but both were stored.",
      handler: "deadline",
      verdict: "violated",
    },
  ],
};

/** Every call ends with a reply. The scenario does not promise this, and each timeout of the broken run violates it. */
const outcomeIsKnown: AnyProperty = property<Record<never, never>>({
  id: "outcome-known",
  kind: "safety",
  text: "A call ends with a reply, and not with a timeout.",
  init: () => ({}),
  on(_s, { kind, name, event, args: [call] }, report) {
    if (kind !== "indication") return;
    if (name === "like") report.premise();
    if (name === "failed") report.violated(`call ${String(call)} ends without a reply`, event);
  },
});

const unreliable = { network: "fair-loss", timing: "asynchronous" } as const;

const clientFile = "src/course/textbook/rpc/at-most-once-client.ts";

export const noReplyLesson: Omit<Lesson, "number"> = {
  id: "no-reply",
  title: "No reply and partial failure",
  problem: "A phone sends a request to a server, and no reply comes. Did the server carry it out or not?",
  rule: "A lost request, a lost reply, a slow network and a crashed server look the same to the client. A timeout means “unknown”, never “not done”.",
  keywords: ["partial failure", "distributed versus parallel", "timeout", "key problems of distributed systems"],
  scenario: noReplyScenario,
  parameters: { deadlineMs: 60, retryMs: 1_000 },
  model: unreliable,
  terms: ["client", "server", "timeout", "partial failure", "retry"],
  property: timeoutMeansNotStored,
  playground: noReplyPlayground,
  picture: silencePicture,
  handlers: {
    work: {
      file: "src/course/textbook/rpc/at-most-once-server.ts",
      anchor: "work(s, io) {",
      handles: ({ kind, name }) => kind === "timer" && name === "work",
    },
    reply: {
      file: clientFile,
      anchor: 'message.kind === "reply"',
      handles: ({ kind, name }) => kind === "answer" && name === "like",
    },
    deadline: {
      file: clientFile,
      anchor: "deadline(s, io, call) {",
      handles: ({ kind, name }) => kind === "timer" && name === "deadline",
    },
    retry: {
      file: clientFile,
      anchor: "silence(s, io) {",
      handles: ({ kind, name }) => kind === "timer" && name === "silence",
    },
  },
  runs: [
    { steps: watch },
    { action: "Break it: no reply comes", condition, steps: silences },
    comparison,
    {
      action: "Live with it: retry",
      scenario: alsoChecking(noReplyScenario, outcomeIsKnown),
      model: unreliable,
      property: {
        id: "outcome-known",
        name: "The phone learns what became of its request",
        holds: "The retry got a reply, so the phone knows that the like was stored.",
      },
      parameters: { deadlineMs: 200, retryMs: 50 },
      steps: [
        {
          part: "fix",
          title: "Only a reply can end the doubt",
          caption:
            "A timeout means “unknown”, so a good client doesn't guess. Here the first answer is dropped ([lost reply 1]), and the phone [retries]. This server recognizes the request, and only repeats [reply 1]. If no reply ever comes, the outcome stays unknown.",
          moves: [...firstLike, loses("server", client), fires(client, "calls.silence"), request, reply],
          handler: "retry",
          verdict: "holds",
        },
      ],
    },
  ],
};
