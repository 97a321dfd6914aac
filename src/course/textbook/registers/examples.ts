import type { TimedExample } from "../../../tools/simulator/scenario/timed-example.ts";
import { crash, detector, type TimedExamples, traitor } from "../timed-example.setup.ts";

const acks = { acknowledgements: ['"ack"', "ack("] };
const writeThenRead = (writer: string, reader: string, readMs = 40): TimedExample["calls"] & object => [
  [1, writer, "write", "a"],
  [readMs, reader, "read"],
];

export const registersExamples: TimedExamples = {
  "registers/quorums": {
    set: { R: 2, W: 2 },
    calls: writeThenRead("writer", "p3", 14),
    late: [
      [0, 2, 0],
      [0, 3, 0],
      [3, 0, 0],
      [3, 1, 0],
    ],
    parts: [
      ["writer writeReturn", "With W = 2, the write ends when the writer and p1 have the value."],
      [
        "p3 readReturn(null)",
        "With R = 2, the read ends when p3 and p2 have replied. R + W = n, so the two quorums can miss each other, and the read returns the old value.",
      ],
    ],
  },
  "registers/majority-voting": {
    set: { claim: "atomic" },
    calls: [
      [1, "writer", "write", "a"],
      [2, "p1", "read"],
      [14, "p2", "read"],
    ],
    late: [
      [0, 1, 0],
      [0, 2, 0],
      [2, 0, 0],
      [1, 2, 0],
    ],
    parts: [
      [
        'p1 readReturn("a")',
        "The write is still on its way. The majority of the first read includes the writer, so it returns the new value.",
      ],
      [
        "p2 readReturn(null)",
        "The majority of the next read is p1 and p2, which have the old value. The register has gone back in time.",
      ],
    ],
  },
  "registers/majority-voting-of-four": {
    set: { claim: "atomic" },
    calls: [
      [1, "writer", "write", "a"],
      [2, "p1", "read"],
      [14, "p2", "read"],
    ],
    late: [
      [0, 1, 0],
      [0, 2, 0],
      [0, 3, 0],
      [2, 0, 0],
    ],
    parts: [
      [
        'p1 readReturn("a")',
        "The write is still on its way. The majority of the first read includes the writer, so it returns the new value.",
      ],
      [
        "p2 readReturn(null)",
        "The majority of the next read is p1, p2 and p3, which have the old value. The register has gone back in time.",
      ],
    ],
  },
  "registers/read-one-write-all": {
    calls: [
      [1, "writer", "write", "a"],
      [13, "p1", "read"],
      [18, "writer", "write", "b"],
      [60, "p1", "read"],
    ],
    faults: [crash(2, 15)],
    hides: detector,
    parts: [
      ['p1 readReturn("a")', "The write waits for all processes. So a read needs no message at all."],
      ["writer writeReturn", "p2 crashes. The next write waits until the failure detector reports that."],
      ['p1 readReturn("b")', "The read is local again."],
    ],
  },
  "registers/abd-one-writer": {
    calls: writeThenRead("writer", "p2", 20),
    parts: [
      ["writer writeReturn", "The writer stores the value at a majority."],
      [32, "The reader asks a majority for the latest value."],
      ['p2 readReturn("a")', "It writes that value back to a majority before it returns. No later read can miss it."],
    ],
  },
  "registers/abd": {
    calls: writeThenRead("p0", "p2"),
    parts: [
      [
        "p0 writeReturn",
        "The write asks a majority for the latest timestamp, then stores its value with a higher one.",
      ],
      [
        'p2 readReturn("a")',
        "The read asks a majority too, and the two majorities overlap. It writes the value back before it returns.",
      ],
    ],
  },
  "registers/abd-of-four": {
    calls: writeThenRead("p0", "p2"),
    faults: [crash(3, 0)],
    hidesToCrashed: true,
    parts: [
      [
        "p0 writeReturn",
        "A majority of four is three, so with p3 down the write needs all others. It asks for the latest timestamp, then stores its value with a higher one.",
      ],
      [
        'p2 readReturn("a")',
        "The read asks a majority too, and the two majorities overlap. It writes the value back before it returns.",
      ],
    ],
  },
  "registers/abd-logged": {
    calls: writeThenRead("p0", "p2", 60),
    faults: [crash(2, 0, 50), crash(1, 25, 40), crash(0, 45)],
    parts: [
      ["p0 writeReturn", "p2 is down. p0 and p1 write the value to disk."],
      ["p2 recovers", "p1 crashes and restarts, p0 crashes, and p2 restarts."],
      ['p2 readReturn("a")', "p1 still has the value on disk, so the read at p2 returns it."],
    ],
  },
  "registers/byzantine-masking": {
    calls: writeThenRead("writer", "reader", 20),
    faults: [traitor(2, "forge")],
    hides: acks,
    parts: [
      ["writer writeReturn", "The writer stores the value at four of five processes."],
      [
        'reader readReturn("a")',
        "The traitor p2 lies in its reply. The reader believes only a value that two processes report.",
      ],
    ],
  },
  "registers/byzantine-signed": {
    calls: writeThenRead("writer", "reader", 20),
    faults: [traitor(2, "forge")],
    parts: [
      [
        "writer writeReturn",
        "The writer signs the value with its timestamp, and stores it at three of four processes.",
      ],
      [
        'reader readReturn("a")',
        "The traitor p2 changes its reply, but can't sign it. The reader returns the latest value with a valid signature.",
      ],
    ],
  },
};
