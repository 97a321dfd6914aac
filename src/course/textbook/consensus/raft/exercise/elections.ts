// The tests that a Raft passes as soon as its election works. They make no request, so they need no log.
import { type AnyProperty, property } from "../../../../../tools/checkers/index.ts";
import type { Setup } from "../../../../../tools/simulator/index.ts";
import type { ExerciseTest } from "../../../exercise.setup.ts";
import { stableLeader } from "./stable-leader.ts";

const noRequests: Setup["workload"] = () => [];

/** The usual setup's 500 ms become about 30 election timeouts. */
const idleWindows = 18;

const fewLeaders = stableLeader(true);

export const electionTest: ExerciseTest = {
  name: "election",
  text: "The servers elect a leader, and keep it. Nothing fails, and no request comes.",
  stage: "no-faults",
  points: 5,
  processes: 3,
  runs: 5,
  needs: [],
  setup: (usual) => ({
    ...usual,
    workload: noRequests,
    windowMs: usual.windowMs! * idleWindows,
    properties: usual.properties.map((one) => (one.id === fewLeaders.id ? fewLeaders : one)),
  }),
};

export const leaderFailsTest: ExerciseTest = {
  name: "leader-fails",
  text: "The servers elect new leaders under all faults. No request comes.",
  stage: "faults",
  points: 5,
  processes: 3,
  runs: 60,
  needs: [electionTest.name],
  setup: (usual) => ({
    ...usual,
    workload: noRequests,
    swarm: (draw) => ({ ...usual.swarm?.(draw), workload: noRequests }),
  }),
};

interface Leadership {
  /** The leader of the highest term so far. */
  newest: { readonly node: number; readonly term: number; hasCrashed: boolean } | null;
}

/** In tests with requests, Progress says more, and this property would only make their runs longer. */
export const leaderElection = ({ name: test }: ExerciseTest): AnyProperty =>
  property<Leadership>({
    id: "LeaderElection",
    name: "Leader election",
    kind: "liveness",
    text: `In the tests ${electionTest.name} and ${leaderFailsTest.name}, a server is elected at the start, and again after the leader has crashed.`,
    init: () => ({ newest: null }),
    on(s, { kind, name, node, args }, report) {
      if (kind === "crash" && s.newest?.node === node) s.newest.hasCrashed = true;
      if (kind !== "indication" || name !== "elected") return;
      report.premise();
      const term = args[0] as number;
      if (s.newest === null || term > s.newest.term) s.newest = { node, term, hasCrashed: false };
    },
    pending({ newest }) {
      if (test !== electionTest.name && test !== leaderFailsTest.name) return null;
      if (newest === null) return "no server ever indicates elected(term)";
      if (!newest.hasCrashed) return null;
      return `process ${newest.node} crashes as the leader of term ${newest.term}, and no server is elected after that`;
    },
  });
