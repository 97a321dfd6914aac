import type { TellingRun } from "../../../tools/simulator/index.ts";
import { partitions, passes } from "../message-path.setup.ts";
import { calls, losses, timesOut } from "../scene-steps.setup.ts";

const service = "view service";
const first = "server 1";
const second = "server 2";

/** Two servers believe that they are primary, and only one can answer. */
export const deposedPrimary: TellingRun = {
  title: "The old primary is alive, but cannot answer",
  decisions: losses(5, [3, 1, 0]),
  parameters: { n: 2, clients: 2 },
  scenes: [
    {
      caption:
        "The primary is cut off from the view service, which receives pings only from the backup and promotes it.",
      steps: [
        partitions(0, [0], [1]),
        timesOut(30, second, "ping"),
        ...passes(31, second, service, second),
        timesOut(90, service, "check"),
        timesOut(90, second, "ping"),
        ...passes(91, second, service, second),
      ],
    },
    {
      caption:
        "The request of client 1 to the old primary is lost. The client asks for the new view, and server 2 appends its item.",
      steps: [
        calls(100, "client 1", "append", "a1"),
        timesOut(190, "client 1", "retry"),
        ...passes(191, "client 1", service, "client 1", second, "client 1"),
      ],
    },
    {
      caption:
        "Client 2 reads at the old primary, whose list is still empty. It forwards the read, and its former backup refuses.",
      steps: [calls(200, "client 2", "read"), ...passes(201, "client 2", first, second)],
    },
    {
      caption: "Client 2 times out, finds the new primary, and reads the item.",
      steps: [timesOut(290, "client 2", "retry"), ...passes(291, "client 2", service, "client 2", second, "client 2")],
    },
  ],
};
