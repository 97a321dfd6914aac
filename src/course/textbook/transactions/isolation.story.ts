import type { TellingRun } from "../../../tools/simulator/index.ts";
import { passes } from "../message-path.setup.ts";
import { calls, receives } from "../scene-steps.setup.ts";

const first = "client 1";
const second = "client 2";
const server = "server 1";

const crosswise = [
  calls(0, first, "transact", [
    { kind: "read", key: 0 },
    { kind: "append", key: 1, value: "off" },
  ]),
  calls(0, second, "transact", [
    { kind: "read", key: 1 },
    { kind: "append", key: 0, value: "off" },
  ]),
];
const roundTrips = (ms: number): TellingRun["scenes"][number]["steps"] => [
  ...passes(ms, first, server, first),
  ...passes(ms + 2, second, server, second),
];

/** Snapshot isolation is not serializable. */
export const writeSkew: TellingRun = {
  title: "Write skew: both doctors go off call",
  parameters: { clients: 2, claim: "serializable" },
  scenes: [
    {
      caption: "One of two doctors must stay on call. Each reads the other's record, and finds it empty.",
      steps: [...crosswise, ...roundTrips(1)],
    },
    { caption: "So each signs off in their own record.", steps: roundTrips(5) },
    {
      caption:
        "They wrote different keys, so both commit. In any serial order, the second would have seen the first sign off.",
      steps: roundTrips(9),
    },
  ],
};

/** The transactions of the write skew, run with locks. */
export const waitOrDie: TellingRun = {
  title: "The older transaction waits, the younger one aborts",
  parameters: { servers: 1, clients: 2 },
  scenes: [
    {
      caption: "Each transaction reads one key, and keeps a shared lock on it.",
      steps: [...crosswise, ...roundTrips(1)],
    },
    {
      caption: "Client 1 wants to write the other key. Its transaction is older, so it waits.",
      steps: [receives(5, server, first)],
    },
    {
      caption:
        "If client 2 waited too, they would deadlock. Its transaction is younger, so it aborts and releases its lock.",
      steps: passes(6, second, server, second, server, second),
    },
    { caption: "Client 1 gets the lock and commits.", steps: passes(10, server, first, server, first) },
  ],
};
