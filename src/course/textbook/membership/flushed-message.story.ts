import type { TellingRun } from "../../../tools/simulator/index.ts";
import { calls, crashes, lossesWithSender, receives, type Step, timesOut } from "../scene-steps.setup.ts";

const survivors = ["p0", "p1"];
const timeouts = (ms: number): readonly Step[] => survivors.map((name) => timesOut(ms, name, "detector.timeout"));
const allToAll = (ms: number): readonly Step[] =>
  survivors.flatMap((to) => survivors.map((from) => receives(ms, to, from)));
const acceptorsHandle = (ms: number, kind: string): readonly Step[] =>
  survivors.flatMap((process, at): readonly Step[] => [
    receives(ms + 2 * at, process, "p0", kind),
    { ms: ms + 2 * at + 1, step: "sync", process },
  ]);
/**
 * A process receives the votes of all survivors. The empty pattern selects votes, because they are the only messages
 * without a kind.
 */
const learns = (ms: number, process: string): readonly Step[] =>
  survivors.map((from) => ({ ms, step: "receive", process, from, message: {} }));

/** View synchrony: the last message of a crashed process reaches all survivors before the new view. */
export const flushedMessage: TellingRun = {
  title: "A sender crashes, and its message still precedes the new view",
  decisions: lossesWithSender(3, [2, 0, 0]),
  scenes: [
    {
      caption: "p2 broadcasts c1 and crashes. Only p1 receives the message: the copy for p0 is lost.",
      steps: [calls(0, "p2", "broadcast", "c1"), receives(1, "p1", "p2"), crashes(2, 2), receives(3, "p0", "p2")],
    },
    {
      caption: "The failure detectors of p0 and p1 get heartbeats from each other, but none from p2.",
      steps: [...timeouts(40), ...allToAll(41), ...allToAll(42)],
    },
    {
      caption: "Both detect the crash and stop sending. p1 flushes: it tells p0 that it has delivered c1.",
      steps: [...timeouts(80), receives(81, "p0", "p1", "flush")],
    },
    {
      caption: "p0 proposes the next view together with c1, and Paxos decides.",
      steps: [
        timesOut(81, "p0", "consensus[1].proposer.retry"),
        { ms: 82, step: "sync", process: "p0" },
        ...acceptorsHandle(82, "prepare"),
        ...survivors.map((from) => receives(86, "p0", from, "promise")),
        ...acceptorsHandle(87, "accept"),
      ],
    },
    {
      caption: "p0 delivers c1 first, so both install view 1 with the same messages.",
      steps: [...learns(91, "p0"), ...learns(92, "p1")],
    },
  ],
};
