import type { TimedExamples } from "../timed-example.setup.ts";

export const mutexExamples: TimedExamples = {
  "mutex/central": {
    set: { n: 3 },
    calls: [
      [0, "p1", "acquire"],
      [3, "p2", "acquire"],
    ],
    parts: [
      ["p1 enter", "p1 and p2 ask the coordinator p0. It grants the lock to p1 and queues p2."],
      ["p2 enter", "p1 releases the lock, and p0 grants it to the next in the queue."],
    ],
  },
  "mutex/token-ring": {
    calls: [
      [0, "p2", "acquire"],
      [1, "p1", "acquire"],
    ],
    parts: [
      ["p1 enter", "p2 and p1 want to enter. The token reaches p1 first."],
      ["p2 enter", "p2 waits until p1 has left and passed the token on."],
      ["p0 token", "The token goes on round the ring."],
    ],
  },
  "mutex/suzuki-kasami": {
    calls: [
      [0, "p1", "acquire"],
      [12, "p2", "acquire"],
    ],
    parts: [
      ["p1 enter", "The token rests at p0 until p1 asks all processes for it."],
      ["p2 enter", "p2 asks while p1 is inside. When p1 leaves, it sends the token straight to p2."],
    ],
  },
};
