import type { TimedExamples } from "../timed-example.setup.ts";
import { forges } from "../timed-example.setup.ts";

export const fallaciesExamples: TimedExamples = {
  "fallacies/reliable": {
    lost: [[0, 1, 0]],
    parts: [
      [10, "The network loses the order, and the shop gets no error."],
      ["shop acknowledgement", "No acknowledgement arrives, so the shop retransmits the order. This copy arrives."],
    ],
  },
  "fallacies/latency": {
    parts: [
      ["database query", "The query takes 87 ms from Frankfurt to Sydney."],
      ["web loaded", "One query loads all three rows in 174 ms. A query for each row would take three times as long."],
    ],
  },
  "fallacies/bandwidth": {
    parts: [
      ['viewer deliver(camera, "frame 1"', "The camera takes five frames while the link carries the first one."],
      [
        'viewer deliver(camera, "frame 5"',
        "When the link is free, the camera sends only the newest frame. It skips frames 2 to 4.",
      ],
    ],
  },
  "fallacies/secure": {
    calls: [
      [0, "customer", "send", 1, { pay: 10 }],
      [30, "customer", "send", 1, { pay: 20 }],
    ],
    decisions: [forges(1, 1), forges(1, 2)],
    parts: [
      [20, "The customer pays 10, and the network forges a second payment in the customer's name."],
      [60, "The bank checks who made each message, and ignores the forgery. It delivers only the two real payments."],
    ],
  },
  "fallacies/topology": {
    parts: [
      ["client got", "The client looks up the service, and gets a reply from the old host."],
      ["DNS register", "The service moves to a new host."],
      [
        "client got",
        "The next request goes to the cached address and is lost. After a timeout, the client looks the address up again.",
      ],
    ],
  },
  "fallacies/administrator": {
    parts: [
      ["admin 1 current", "Both administrators read version 0 of the configuration."],
      [
        "admin 1 opened",
        "The write of admin 1 is saved. The write of admin 2 is based on an old version, so the firewall returns the current one.",
      ],
      ["admin 2 opened", "Admin 2 adds its port to version 1. Both ports are open."],
    ],
  },
  "fallacies/transport-cost": {
    parts: [
      ["client downloaded(1032", "The first poll costs 1,032 bytes."],
      [330, "Later polls name the version that the client has, and cost 17 bytes each."],
    ],
  },
  "fallacies/homogeneous": {
    parts: [
      [
        "server deliver",
        "The laptop stores 7 as the bytes [7, 0], the server as [0, 7]. The message has network byte order, [0, 7], so the server reads 7.",
      ],
    ],
  },
};
