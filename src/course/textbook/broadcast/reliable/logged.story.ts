import type { TellingRun } from "../../../../tools/simulator/index.ts";
import { calls, crashes, losses, receives, type Step } from "../../scene-steps.setup.ts";

const syncs = (ms: number, process: string): Step => ({ ms, step: "sync", process });
const stores = (ms: number, process: string, from: string): readonly Step[] => [
  receives(ms, process, from),
  syncs(ms + 1, process),
];

/** A message survives the crash of all processes that have it. */
export const relayAfterRestart: TellingRun = {
  title: "All processes that have a message crash, and it still arrives",
  decisions: losses(3, [0, 2, 0], [1, 2, 0]),
  scenes: [
    {
      caption:
        "p0 broadcasts. p1 stores and relays the message. Two of three have it, so p1 delivers. Both copies for p2 are lost.",
      steps: [calls(0, "p0", "broadcast", "m"), syncs(1, "p0"), ...stores(2, "p1", "p0"), ...stores(4, "p1", "p1")],
    },
    {
      caption: "p0 and p1 crash before they send it again.",
      steps: [crashes(10, 0), { ms: 11, step: "fault", fault: { kind: "crash", at: 11, node: 1, recoverAt: 20 } }],
    },
    {
      caption: "p1 restarts, finds the message on its disk, and relays it again.",
      steps: [{ ms: 20, step: "recover", process: "p1" }],
    },
    {
      caption: "p1 and p2 are a majority, so p2 delivers too.",
      steps: [...stores(22, "p2", "p1"), ...stores(24, "p2", "p2")],
    },
  ],
};
