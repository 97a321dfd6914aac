import type { TimedExamples } from "../timed-example.setup.ts";

export const shardingExamples: TimedExamples = {
  "sharding/throughput": {
    set: { replicas: 1, clients: 1, transactions: 4 },
    from: 250,
    hidesRoutine: true,
    hides: { "indications of the commits": ["committed"] },
    parts: [
      [
        262,
        "Each group has one replica here, which takes 10 ms for a command. The two clients write to different groups, so both finish after 10 ms.",
      ],
      [271.2, "Two groups commit twice as much as one. With load = hot, all commands queue at one group."],
    ],
  },
};
