import type { TellingRun } from "../../../tools/simulator/index.ts";

const participants = ["participant 1", "participant 2"] as const;
type Steps = TellingRun["scenes"][number]["steps"];
const syncs = (ms: number): Steps => participants.map((process) => ({ ms, step: "sync", process }));

/** Two-phase commit: the coordinator crashes when all have voted. */
export const deadCoordinator: TellingRun = {
  title: "The coordinator dies, and everyone waits",
  parameters: { transactions: 1 },
  scenes: [
    {
      caption: "Both participants have done their work and can commit.",
      steps: [
        ...participants.map(
          (process) => ({ ms: 0, step: "call", process, request: "vote", args: [1, "yes"] }) as const,
        ),
        ...syncs(0.1),
      ],
    },
    {
      caption: "The coordinator asks for their votes. Each writes its promise to disk and votes yes.",
      steps: [
        { ms: 5, step: "call", process: "coordinator", request: "commit", args: [1] },
        ...participants.map((process) => ({ ms: 6, step: "receive", process, from: "coordinator" }) as const),
        ...syncs(6.1),
      ],
    },
    {
      caption: "The coordinator crashes before it has decided.",
      steps: [{ ms: 7, step: "fault", fault: { kind: "crash", at: 7, node: 0 } }],
    },
    {
      caption:
        "The participants ask for the outcome. No process answers. They may neither commit nor abort: both keep their locks until the coordinator is back.",
      steps: participants.map((process) => ({ ms: 60, step: "timer", process, timer: "each[1].doubt", args: [] })),
    },
  ],
};
