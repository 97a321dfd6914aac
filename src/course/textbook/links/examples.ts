import { acknowledgements, crash, forges, partition, type TimedExamples } from "../timed-example.setup.ts";

export const linksExamples: TimedExamples = {
  "links/packets": {
    parts: [
      [
        "receiver packet",
        "The sender in Frankfurt splits the message into three packets. Its window allows two at a time.",
      ],
      ["sender ack", "The acknowledgements come back from Virginia after a round trip of 74 ms."],
      ["receiver deliver", "Only then does the third packet leave. The distance limits the throughput."],
    ],
  },
  "links/acknowledged": {
    set: { n: 2 },
    calls: [[0, "p0", "send", 1, "m1"]],
    lost: [
      [0, 1, 0],
      [1, 0, 0],
    ],
    parts: [
      [10, "m1 is lost. The link numbers its messages from 0, so the acknowledgement of m1 will carry 0."],
      ["p1 deliver", "p0 retransmits it, and p1 delivers it. The acknowledgement is lost."],
      [
        "p0 acknowledgement",
        "p1 acknowledges the next copy without delivering it again. Then p0 stops retransmitting.",
      ],
    ],
  },
  "links/durable-fifo": {
    set: { n: 2 },
    calls: [
      [0, "p0", "send", 1, "m1"],
      [20, "p0", "send", 1, "m2"],
      [60, "p0", "send", 1, "m3"],
    ],
    lost: [[0, 1, 1]],
    faults: [crash(0, 30, 50)],
    hides: acknowledgements,
    parts: [
      [25, "p1 delivers m1. The network loses m2."],
      ["p0 recovers", "p0 crashes and restarts. Its counter and its messages are on disk."],
      [
        'p1 deliver(p0, "m3"',
        "p0 retransmits what it had logged and numbers m3 after it. p1 delivers in order, each message once.",
      ],
    ],
  },
  "links/logged": {
    set: { n: 2 },
    calls: [[0, "p0", "send", 1, "m1"]],
    faults: [crash(1, 30, 60)],
    parts: [
      ["p1 deliver", "p1 logs m1 and delivers it."],
      ["p1 recovers", "p1 crashes and restarts. It reads m1 from its log, and reports it to its user again."],
      [110, "p0 retransmits m1. p1 recognizes the copy and ignores it."],
    ],
  },
  "links/authenticated": {
    set: { n: 2 },
    calls: [
      [0, "p0", "send", 1, "m1"],
      [30, "p0", "send", 1, "m2"],
    ],
    decisions: [forges(1, 1), forges(1, 2)],
    parts: [
      [20, "p0 sends m1, and the network replays it in p0's name."],
      [
        60,
        "p1 checks the authentication code and the sequence number of each message. It delivers only m1 and m2, once each.",
      ],
    ],
  },
  "links/session": {
    set: { n: 2 },
    calls: [
      [60, "p0", "send", 1, "m1"],
      [110, "p0", "send", 1, "m2"],
    ],
    faults: [partition([0], [1], 100, 500)],
    hidesRoutine: true,
    from: 60,
    parts: [
      ['p1 deliver(p0, "m1"', "While the connection lasts, messages arrive in order."],
      [499, "The network fails, and the session ends. p0 can't know whether m2 has arrived."],
      ['p1 deliver(p0, "m2"', "The layer above has kept m2, and sends it again in the next session."],
    ],
  },
};
