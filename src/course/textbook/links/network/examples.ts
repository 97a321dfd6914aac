import type { TimedExample } from "../../../../tools/simulator/scenario/timed-example.ts";
import type { TimedExamples } from "../../timed-example.setup.ts";

const threeSends: TimedExample["calls"] = [
  [20, "p0", "send", 1, "m1"],
  [60, "p0", "send", 1, "m2"],
  [100, "p0", "send", 1, "m3"],
];

export const networkExamples: TimedExamples = {
  "links/bandwidth": {
    calls: [
      [0, "p0", "send", 1, "m1"],
      [30, "p0", "send", 1, "m2".padEnd(40, ".")],
      [35, "p0", "send", 1, "m3"],
    ],
    parts: [
      ['p1 deliver(p0, "m1"', "A short message takes 14 ms, most of it propagation delay."],
      ['p1 deliver(p0, "m2"', "A message of 40 bytes takes 52 ms: the link carries one byte per millisecond."],
      ['p1 deliver(p0, "m3"', "The short message behind it waits until the link is free."],
    ],
  },
  "links/synchronous": {
    calls: threeSends,
    late: [[0, 1, 1]],
    parts: [
      ['p1 deliver(p0, "m1"', "m1 takes 4.5 ms."],
      ['p1 deliver(p0, "m2"', "m2 takes 9.3 ms. The bound is 10 ms, and every process knows it."],
      ['p1 deliver(p0, "m3"', "No message takes longer than 10 ms, in any run."],
    ],
  },
  "links/eventually-synchronous": {
    calls: [
      [20, "p0", "send", 1, "m1"],
      [60, "p0", "send", 1, "m2"],
      [600, "p0", "send", 1, "m3"],
      [640, "p0", "send", 1, "m4"],
    ],
    late: [[0, 1, 0]],
    decisions: [{ name: "gst", which: 0, count: 0, value: 512 }],
    parts: [
      [500, "Until 500 ms the network is unstable: m1 and m2 take far longer than the bound of 10 ms."],
      ['p1 deliver(p0, "m4"', "From then on every message keeps the bound. The processes don't know when that began."],
    ],
  },
  "links/unknown-bound": {
    calls: threeSends,
    late: [[0, 1, 1]],
    decisions: [{ name: "bound", which: 0, count: 0, value: 300 }],
    parts: [
      ['p1 deliver(p0, "m1"', "m1 takes 8 ms."],
      [200, "m2 takes 18 ms. This run has a bound, but no measurement tells a process what it is."],
    ],
  },
};
