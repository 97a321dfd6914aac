import { type Bound, stack } from "../../../../model/index.ts";
import { properties } from "../../../../tools/checkers/index.ts";
import { type AnyScenario, integer, numbered, scenario } from "../../../../tools/simulator/index.ts";
import { everyCommitEnds, externallyConsistent } from "../properties.ts";
import { type Commits, type CommitWaitRules, commitWait } from "./commit-wait.ts";

export const commitWaitScenario: AnyScenario = scenario({
  id: "clocks/commit-wait",
  title: "TrueTime and commit wait: wait until the timestamp has passed",
  about:
    "A transaction takes the latest possible current time as its timestamp and stays hidden until that time has passed on every clock, after 2ε. A transaction that starts later then gets a later timestamp, without any message between the two.",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" },
  parameters: {
    n: integer("processes", 3, 2, 10),
    commits: integer("transactions of each process", 3, 1, 50),
    offsetMs: integer("largest difference of a wall clock from true time", 10, 0, 1_000),
    uncertaintyMs: integer("ε: the same, as the protocol believes it to be", 10, 0, 1_000),
  },
  setup: ({ n, commits, offsetMs, uncertaintyMs }, _model, rules: Partial<CommitWaitRules>) => {
    const committing: Bound<Commits> = stack(commitWait({ uncertaintyMs, rules }), {});
    return {
      processes: Array.from({ length: n }, (_, node) => ({ ...numbered(node), stack: committing })),
      workload: (draw) =>
        Array.from({ length: n }, (_, node) => ({
          node,
          resumes: true,
          calls: Array.from({ length: commits }, (_, count) => ({
            request: "commit",
            args: [`t${node}.${count + 1}`],
            until: ["committed"],
            afterMs: draw.pause("pause", 30),
          })),
        })),
      properties: properties(externallyConsistent("EC1"), everyCommitEnds("EC2")),
      dials: { clockOffsetMsMax: offsetMs },
      faults: { crashes: 1 },
      windowMs: 200,
      patienceMs: 1_000,
    };
  },
  counterexamples: [
    {
      change: "ε is too small: the clocks are off by more",
      parameters: { uncertaintyMs: 2 },
      violates: "EC1",
      eventsMax: 4,
    },
    {
      name: "half-wait",
      change: "the transaction waits for half of the interval only",
      rules: { waitMs: (timestamp, { earliest, latest }) => timestamp - (earliest + latest) / 2 },
      violates: "EC1",
      eventsMax: 4,
    },
    {
      name: "no-wait",
      change: "the transaction does not wait",
      rules: { waitMs: () => 0 },
      violates: "EC1",
      eventsMax: 4,
    },
  ],
});
