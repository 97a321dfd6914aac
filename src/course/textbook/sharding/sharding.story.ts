import type { TellingRun } from "../../../tools/simulator/index.ts";
import { passes, synced } from "../message-path.setup.ts";
import { calls, receives, timesOut } from "../scene-steps.setup.ts";

const client = "client 1";
const controller = "controller";
const first = "group 1";
const second = "group 2";
const parameters = { replicas: 1, clients: 1 };

const logged = (ms: number, ...path: readonly string[]): TellingRun["scenes"][number]["steps"] =>
  synced([controller, first, second], ...passes(ms, ...path));

/** A write arrives while its shard is moving. */
export const movingShard: TellingRun = {
  title: "A shard moves while a client writes",
  parameters,
  scenes: [
    {
      caption: "The operator moves shard 0. Group 1 stops serving it, and sends its data to group 2.",
      steps: [calls(0, "operator", "move", 0, 2), ...logged(1, "operator", controller, first)],
    },
    {
      caption:
        "A client with the old map writes to group 1, which refuses. The write would be missing from the data that it has sent.",
      steps: [
        calls(3, client, "transact", [{ kind: "append", key: 0, value: "a1" }]),
        ...logged(4, client, first, client),
      ],
    },
    {
      caption: "Group 2 installs the shard. The controller changes the map, and group 1 drops its copy.",
      steps: [...logged(6, first, second, controller, first), receives(9, "operator", controller)],
    },
    {
      caption: "The client fetches the map and writes to group 2.",
      steps: [
        ...logged(10, client, controller, client),
        timesOut(20, client, "retry"),
        ...logged(21, client, second, client),
      ],
    },
  ],
};

/** Two-phase commit between groups. */
export const acrossGroups: TellingRun = {
  title: "One transaction, two groups, five log entries",
  parameters,
  scenes: [
    {
      caption: "Group 1 owns the first key, so it coordinates. It locks its key, and asks group 2 to prepare.",
      steps: [
        calls(
          0,
          client,
          "transact",
          [0, 1].map((key) => ({ kind: "append", key, value: "a1" })),
        ),
        ...logged(1, client, first),
      ],
    },
    {
      caption: "Group 2 locks its key and votes. The transaction is committed when the vote is in the log of group 1.",
      steps: logged(2, first, second, first),
    },
    {
      caption: "Group 2 writes and releases its lock. Then the client gets its result.",
      steps: logged(4, first, second, first, client),
    },
  ],
};
