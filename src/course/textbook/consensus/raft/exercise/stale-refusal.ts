// A follower must not commit beyond what a message confirms. That matters only if a leader moves `nextIndex` back too
// far, for example after the refusal of an old request. So these runs have three servers and only planned partitions.
//
// 1. p0 leads, and all servers get its entry.
// 2. p1 is elected.
// 3. p1 appends an entry alone, while the others commit another entry.
// 4. p1 learns the new term from p2. It answers a duplicate of a request from phase 1, and that answer reaches p0.
// 5. All servers are connected.
import type { Variant } from "../../../exercise.setup.ts";
import { inPhases, type Phases, requestsAt } from "./phases.ts";

const phases: Phases = [
  [1_000, ["01", "02"]],
  [1_100, ["12"]],
  [1_500, ["12", "01"]],
  [2_200, ["02"]],
  [2_700, ["012"]],
];

const { plan = [], ...settings } = inPhases(phases, 3, 2_200);

export const staleRefusal: Variant = {
  ...settings,
  plan: [
    ...plan,
    { kind: "partition", form: "one-way", at: 1_100, until: 1_500, left: [0], right: [1] },
    { kind: "partition", form: "one-way", at: 2_200, until: 2_400, left: [0], right: [1] },
  ],
  workload: (draw) => [requestsAt(draw, 0, [900, 2_100]), requestsAt(draw, 1, [1_510])],
};
