import { raft } from "./raft-omissions.ts";
import type { TimedExample } from "./timed-example.ts";

/** The example of the tour's scenario, which the worker has without loading the lab. */
export const staleReadExample: TimedExample = {
  ...raft,
  set: { n: 3 },
  from: 500,
  calls: [
    [500, "s1", "write", "1"],
    [800, "s2", "write", "2"],
    [830, "s1", "read"],
  ],
  parts: [
    ["s1 writeReturn", "The leader s1 commits the value 1."],
    ["s2 writeReturn", "The network cuts s1 off. The others elect s2, which commits 2."],
    [900, "s1 still has 1. No majority confirms that it leads, so it does not answer the read."],
  ],
};
