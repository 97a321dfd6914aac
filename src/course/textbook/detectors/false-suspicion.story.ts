import type { TellingRun } from "../../../tools/simulator/index.ts";

type Steps = TellingRun["scenes"][number]["steps"];

const receives = (ms: number, process: string, from: string): Steps[number] => ({ ms, step: "receive", process, from });

/** The timeout of p0, after which it sends requests. The one to itself is answered at once. */
const round = (ms: number): Steps => [
  { ms, step: "timer", process: "p0", timer: "timeout", args: [] },
  receives(ms, "p0", "p0"),
  receives(ms, "p0", "p0"),
];

/** Eventually perfect failure detector: a reply is late, so the timeout grows. */
export const falseSuspicion: TellingRun = {
  title: "A slow process is suspected, and the timeout grows",
  parameters: { n: 2 },
  scenes: [
    {
      caption: "p0 asks itself and p1 for a sign of life. The message to p1 is slow.",
      steps: [...round(40), receives(75, "p1", "p0")],
    },
    {
      caption: "After 40 ms without a reply p0 suspects p1, which is alive. p0 asks again.",
      steps: round(80),
    },
    {
      caption: "The reply arrives. At its next timeout p0 trusts p1 again, and waits 80 ms from now on.",
      steps: [receives(85, "p0", "p1"), ...round(120)],
    },
    {
      caption: "The next reply takes as long as the first did. This time p0 does not suspect p1.",
      steps: [receives(155, "p1", "p0"), receives(165, "p0", "p1"), ...round(200)],
    },
  ],
};
