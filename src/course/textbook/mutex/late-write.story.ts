import type { TellingRun } from "../../../tools/simulator/index.ts";
import { calls, receives, type Step, timesOut } from "../scene-steps.setup.ts";

/** A server handles a request, and its reply leaves once its disk is synced. */
const serves = (ms: number, process: string, client: string): readonly Step[] => [
  receives(ms, process, client),
  { ms: ms + 1, step: "sync", process },
];

const locksAndReads = (ms: number, client: string, line: string): readonly Step[] => [
  calls(ms, client, "append", line),
  ...serves(ms + 1, "lock", client),
  receives(ms + 2, client, "lock"),
  ...serves(ms + 3, "storage", client),
];

const opening: TellingRun["scenes"] = [
  {
    caption: "The client c1 gets the lock with token 1, and reads the empty file.",
    steps: locksAndReads(0, "c1", "a1"),
  },
  {
    caption: "The garbage collector pauses c1. Its lease expires.",
    steps: [
      { ms: 4, step: "fault", fault: { kind: "pause", at: 4, until: 100, node: 2 } },
      timesOut(61, "lock", "lease"),
    ],
  },
  {
    caption: "c2 gets the lock with token 2, and appends its line.",
    steps: [
      ...locksAndReads(70, "c2", "b1"),
      receives(74, "c2", "storage"),
      ...serves(75, "storage", "c2"),
      receives(76, "c2", "storage"),
    ],
  },
  {
    caption: "c1 resumes. It still believes that it holds the lock, and writes.",
    steps: [receives(100, "c1", "storage")],
  },
];

/** A paused lock holder writes late, with fencing. */
export const lateWriteRefused: TellingRun = {
  name: "refused",
  title: "A paused lock holder writes late, and the storage refuses",
  scenes: [
    ...opening,
    {
      caption: "The storage has seen token 2, so it refuses token 1. c1 starts over.",
      steps: [receives(101, "storage", "c1"), receives(102, "c1", "storage")],
    },
  ],
};

/** The paused lock holder writes late, without fencing. */
export const lateWriteAccepted: TellingRun = {
  name: "lost-update",
  title: "Without fencing, the late write destroys an update",
  parameters: { fencing: false },
  scenes: [
    ...opening,
    {
      caption: "The storage accepts the write. Both clients report success, but the line of c2 is gone.",
      steps: [...serves(101, "storage", "c1"), receives(102, "c1", "storage")],
    },
  ],
};
