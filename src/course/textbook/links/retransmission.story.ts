import type { TellingRun } from "../../../tools/simulator/index.ts";

type Steps = TellingRun["scenes"][number]["steps"];

const sendsM1: Steps = [{ ms: 0, step: "call", process: "p0", request: "send", args: [1, "m1"] }];
const arrives = (ms: number): Steps[number] => ({ ms, step: "receive", process: "p1", from: "p0" });

/** Two retransmissions, the first of which replaces a message that was lost. */
const retransmission = (title: string, timer: string, second: string): TellingRun => ({
  title,
  scenes: [
    { caption: "p0 sends m1, and the network loses it.", steps: sendsM1 },
    {
      caption: "After a timeout p0 sends m1 again. It arrives.",
      steps: [{ ms: 50, step: "timer", process: "p0", timer, args: [] }, arrives(52)],
    },
    {
      caption: second,
      steps: [{ ms: 100, step: "timer", process: "p0", timer, args: [] }, arrives(102)],
    },
  ],
  decisions: [{ name: "loss", which: 1, count: 0, value: 1 }],
});

/** Stubborn links: a message is delivered again and again. */
export const sentForever: TellingRun = retransmission(
  "A lost message is sent again, forever",
  "retransmit",
  "p0 cannot know that, and goes on. p1 delivers m1 again.",
);

/** Perfect links: retransmission replaces lost messages, and the receiver drops duplicates. */
export const deliveredOnce: TellingRun = retransmission(
  "A message is lost, then arrives twice, and is delivered once",
  "stubborn.retransmit",
  "p0 cannot know that, and goes on. p1 has delivered m1, so it drops the duplicate.",
);
