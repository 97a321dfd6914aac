import type { TellingRun } from "../../../tools/simulator/index.ts";
import { synced } from "../message-path.setup.ts";
import { calls, crashes, receives, timesOut } from "../scene-steps.setup.ts";

const participants = ["participant 1", "participant 2"] as const;
const leader = "acceptor 2";
const survivors = [leader, "acceptor 3"];

const phase = (ms: number): TellingRun["scenes"][number]["steps"] => [
  ...synced(survivors, ...survivors.map((acceptor, at) => receives(ms + at / 2, acceptor, leader))),
  ...survivors.map((acceptor) => receives(ms + 1, leader, acceptor)),
];

/** The schedule in which two-phase commit blocks. */
export const newLeaderCommits: TellingRun = {
  title: "The leader dies, and another one commits",
  parameters: { transactions: 1 },
  scenes: [
    {
      caption: "The leader asks for the votes. Both participants send yes to a majority of the acceptors.",
      steps: [
        ...synced(participants, ...participants.map((one, at) => calls(at, one, "vote", 1, "yes"))),
        calls(5, "acceptor 1", "commit", 1),
        ...participants.map((one) => receives(6, one, "acceptor 1")),
      ],
    },
    {
      caption: "The leader crashes. Acceptor 2 stores both votes.",
      steps: [crashes(7, 0), ...synced(survivors, ...participants.map((one, at) => receives(8 + at, leader, one)))],
    },
    {
      caption:
        "A participant asks acceptor 2 for the outcome. It begins a new ballot, and finds both votes in phase 1.",
      steps: [
        timesOut(60, participants[0], "each[1].doubt"),
        ...synced(survivors, receives(61, leader, participants[0])),
        ...phase(62),
      ],
    },
    {
      caption: "A majority accepts the votes in phase 2. The transaction commits.",
      steps: [...phase(64), ...participants.map((one) => receives(66, one, leader))],
    },
  ],
};
