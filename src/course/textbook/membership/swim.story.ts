import type { TellingRun } from "../../../tools/simulator/index.ts";
import { calls, losses, receives, timesOut } from "../scene-steps.setup.ts";

/** SWIM: an indirect probe, a suspicion, and its refutation. */
export const refutedSuspicion: TellingRun = {
  title: "A slow member is suspected, and refutes the rumor",
  decisions: losses(3, [0, 1, 0]),
  scenes: [
    {
      caption: "p0 pings p1, and the ping is lost. p0 asks p2 to try.",
      steps: [timesOut(0, "p0", "period"), timesOut(33, "p0", "noAck"), receives(35, "p2", "p0")],
    },
    {
      caption: "p1 replies to p2, but too late. At the end of the period p0 suspects p1.",
      steps: [receives(98, "p1", "p2"), timesOut(100, "p0", "period")],
    },
    {
      caption: "The rumor travels on the next ping, to p2.",
      steps: [receives(102, "p2", "p0"), receives(104, "p0", "p2")],
    },
    {
      caption: "p1 pings p0, and finds the rumor in the reply. It raises its incarnation number to 1.",
      steps: [timesOut(110, "p1", "period"), receives(112, "p0", "p1"), receives(114, "p1", "p0", "ack")],
    },
    {
      caption: "Its next ping carries the refutation to p2: alive in incarnation 1 overrides suspect in incarnation 0.",
      steps: [timesOut(210, "p1", "period"), receives(212, "p2", "p1", "ping")],
    },
    {
      caption: "p2 passes the refutation on to p0.",
      steps: [timesOut(220, "p2", "period"), receives(222, "p0", "p2", "ping")],
    },
  ],
};

/** Gossip membership: news of a process reaches a member that it did not know. */
export const joinAndLeave: TellingRun = {
  title: "Two processes join, and one leaves again",
  parameters: { n: 3 },
  scenes: [
    {
      caption: "p1 starts, and exchanges lists with its contact p0.",
      steps: [
        { ms: 40, step: "recover", process: "p1" },
        timesOut(41, "p1", "period"),
        receives(42, "p0", "p1"),
        receives(43, "p1", "p0"),
      ],
    },
    {
      caption: "p2 knows only p1, and learns of p0 from its list.",
      steps: [
        { ms: 80, step: "recover", process: "p2" },
        timesOut(81, "p2", "period"),
        receives(82, "p1", "p2"),
        receives(83, "p2", "p1"),
      ],
    },
    {
      caption: "p0 pings p1, and the reply carries the news of p2.",
      steps: [timesOut(90, "p0", "period"), receives(91, "p1", "p0"), receives(92, "p0", "p1")],
    },
    {
      caption: "p2 announces that it leaves, so the others remove it without a timeout.",
      steps: [calls(100, "p2", "leave"), receives(101, "p1", "p2"), receives(102, "p0", "p2")],
    },
  ],
};
