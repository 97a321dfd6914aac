import type { TellingRun } from "../../../../tools/simulator/index.ts";

type Step = TellingRun["scenes"][number]["steps"][number];

const sends = (ms: number, message: string): Step => ({
  ms,
  step: "call",
  process: "p0",
  request: "send",
  args: [1, message],
});

const arrives = (ms: number, message: string): Step => ({ ms, step: "receive", process: "p1", from: "p0", message });

/** Fair-loss links: a message is lost, the next one is duplicated, and two arrive in the wrong order. */
export const unreliableNetwork: TellingRun = {
  title: "Lost, duplicated and reordered",
  scenes: [
    { caption: "m1 is lost. No process learns of that.", steps: [sends(0, "m1")] },
    {
      caption: "m2 arrives twice.",
      steps: [sends(10, "m2"), arrives(12, "m2"), arrives(14, "m2")],
    },
    {
      caption: "m4 overtakes m3.",
      steps: [sends(20, "m3"), sends(21, "m4"), arrives(23, "m4"), arrives(25, "m3")],
    },
  ],
  // `which` is the link from p0 to p1, `count` the message.
  decisions: [
    { name: "loss", which: 1, count: 0, value: 1 },
    { name: "duplicate", which: 1, count: 1, value: 1 },
  ],
};
