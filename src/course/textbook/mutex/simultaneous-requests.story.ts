import type { TellingRun } from "../../../tools/simulator/index.ts";
import { calls, receives, timesOut } from "../scene-steps.setup.ts";

const tie = {
  caption: "p0 and p1 ask at the same time, both with timestamp 1. The lower id has priority.",
  steps: [calls(0, "p0", "acquire"), calls(0, "p1", "acquire")],
};
const handOver = [timesOut(10, "p0", "done"), receives(11, "p1", "p0")];

/** Lamport: both copies of the queue have the same order. */
export const sharedQueue: TellingRun = {
  title: "Two requests at once, and the same queue at both processes",
  parameters: { n: 2 },
  scenes: [
    tie,
    {
      caption: "Each acknowledges the other's request. Both sort the requests by timestamp and id: p0, then p1.",
      steps: [receives(1, "p1", "p0"), receives(2, "p0", "p1")],
    },
    {
      caption: "Both now know that no earlier request can arrive. The request of p0 is first, so p0 enters.",
      steps: [receives(3, "p1", "p0"), receives(4, "p0", "p1")],
    },
    { caption: "p0 leaves and sends a release. Now the request of p1 is first, and p1 enters.", steps: handOver },
  ],
};

/** Ricart–Agrawala: the deferred reply is the release. */
export const deferredReply: TellingRun = {
  title: "Two requests at once, and one reply is deferred",
  parameters: { n: 2 },
  scenes: [
    tie,
    {
      caption: "p0 defers its reply. p1 replies at once, so p0 enters.",
      steps: [receives(1, "p0", "p1"), receives(2, "p1", "p0"), receives(3, "p0", "p1")],
    },
    { caption: "p0 leaves and sends the deferred reply. p1 enters.", steps: handOver },
  ],
};

/** Maekawa: the deadlock and its cure. */
export const circularWait: TellingRun = {
  title: "Three processes wait in a circle, until one returns a vote",
  scenes: [
    {
      caption: "Each process needs its own vote and that of the next one. All three ask, and vote for themselves.",
      steps: ["p0", "p1", "p2"].flatMap((name) => [
        calls(0, name, "acquire"),
        receives(0, name, name),
        receives(0, name, name),
      ]),
    },
    {
      caption: "Each request finds its second voter locked. Without a cure this is a deadlock.",
      steps: [receives(1, "p1", "p0"), receives(2, "p2", "p1"), receives(3, "p0", "p2")],
    },
    {
      caption:
        "The request of p1 has priority over that of p2, so the voter p2 asks for its vote back. p2 learns that it has failed at p0, and returns the vote.",
      steps: [receives(4, "p2", "p2"), receives(5, "p2", "p0"), receives(5, "p2", "p2")],
    },
    { caption: "The vote goes to p1, which enters.", steps: [receives(6, "p1", "p2")] },
  ],
};
