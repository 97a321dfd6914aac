import type { TellingRun } from "../../../tools/simulator/index.ts";
import { passes } from "../message-path.setup.ts";
import { calls, crashes, receives, timesOut } from "../scene-steps.setup.ts";

const head = "server 1";
const middle = "server 2";
const tail = "server 3";

/** A server in the middle fails with an update. */
export const brokenChain: TellingRun = {
  title: "The chain breaks in the middle",
  parameters: { spares: 0, clients: 1 },
  scenes: [
    {
      caption: "The head stores an update and forwards it, but its successor has crashed.",
      steps: [crashes(0, 2), calls(60, "client 1", "append", "a1"), receives(61, head, "client 1")],
    },
    {
      caption: "The master removes server 2. The tail tells its new predecessor how many updates it has.",
      steps: [timesOut(75, "master", "failed", 2), ...passes(76, "master", tail, head)],
    },
    {
      caption: "The head sends the missing update. The tail replies to the client and acknowledges.",
      steps: [...passes(78, head, tail, "client 1"), receives(80, head, tail)],
    },
  ],
};

/** CRAQ: a read at a server with a dirty version. */
export const dirtyRead: TellingRun = {
  title: "A dirty server asks the tail",
  parameters: { spares: 0, clients: 2 },
  scenes: [
    {
      caption: "An update reaches the head. Its new version is dirty.",
      steps: [calls(0, "client 1", "append", "a1"), receives(1, head, "client 1")],
    },
    {
      caption:
        "Client 2 reads at the head. The tail says that version 0 is committed, so the head returns the empty list.",
      steps: [calls(2, "client 2", "read"), ...passes(3, "client 2", head, tail, head, "client 2")],
    },
    {
      caption: "The update reaches the tail. The acknowledgement travels back and makes the version clean.",
      steps: [...passes(7, head, middle, tail, "client 1"), ...passes(10, tail, middle, head)],
    },
    {
      caption: "Now server 2 answers a read alone.",
      steps: [calls(12, "client 2", "read"), ...passes(13, "client 2", middle, "client 2")],
    },
  ],
};
