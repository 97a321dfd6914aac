import type { TimedExamples } from "../../timed-example.setup.ts";

export const physicalClocksExamples: TimedExamples = {
  "clocks/stopwatch": {
    set: { n: 1, clock: "time of day" },
    calls: [
      [0, "p0", "measure", "work 1", 50],
      [100, "p0", "measure", "work 2", 50],
    ],
    faults: [{ kind: "clock-step", node: 0, at: 120, byMs: -200 }],
    parts: [
      ["p0 elapsed", "p0 measures 50 ms of work on its time-of-day clock."],
      [
        "p0 elapsed",
        "During the second measurement the clock is set back by 200 ms, and the result is negative. A monotonic clock is never set.",
      ],
    ],
  },
  "clocks/ntp": {
    calls: [[20, "client", "synchronise"]],
    parts: [
      ["server ask", "The client sends its time t1. The server notes the arrival at t2."],
      [
        "client step",
        "The reply leaves at t3 and arrives at t4. The delay is (t4 − t1) − (t3 − t2), and the offset is ((t2 − t1) + (t3 − t4)) / 2. The offset is wrong by at most half of the delay.",
      ],
    ],
  },
  "clocks/ntp-symmetric": {
    set: { asymmetryMs: 40 },
    calls: [[20, "client", "synchronise"]],
    parts: [
      ["server ask", "One direction of this path takes 40 ms longer than the other."],
      [
        "client step",
        "NTP assumes equal halves, so its offset is wrong by 20 ms. The four timestamps would be the same on an even path with another offset.",
      ],
    ],
  },
  "clocks/ntp-discipline": {
    calls: [],
    faults: [{ kind: "clock-step", node: 1, at: 90, byMs: 2_000_000 }],
    parts: [
      [50, "The clock is four minutes behind. That is over 125 ms, so the client steps it."],
      [
        85,
        "The messages still carry the uncorrected time. After the correction, the next poll finds a tiny offset, so the client slews the clock: it only changes its rate.",
      ],
      [130, "The clock is set by hand and is off by over 1,000 s. The client panics and leaves it alone."],
    ],
  },
  "clocks/berkeley": {
    parts: [
      ["master tell", "The coordinator, called master, asks for all clocks. They differ by up to eight seconds."],
      [
        "p1 adjust",
        "It averages the readings, and sends each process the correction that takes its clock to that mean. The clocks then agree, although none knows the true time.",
      ],
    ],
  },
  "clocks/leap-second": {
    set: { n: 1, clock: "leaping" },
    calls: [
      [0, "p0", "measure", "work 1", 50],
      [100, "p0", "measure", "work 2", 50],
    ],
    parts: [
      ["p0 elapsed", "At 50 ms the clock repeats a second. So 50 ms of work measure as −950 ms."],
      [
        "p0 elapsed",
        "The next measurement is right again. With clock = smeared, the clock runs slightly slower instead, and no result is negative.",
      ],
    ],
  },
  "clocks/commit-wait": {
    set: { n: 2 },
    calls: [
      [10, "p0", "commit", "t1"],
      [35, "p1", "commit", "t2"],
    ],
    parts: [
      [
        "p0 committed",
        "Clocks are uncertain by ε = 10 ms. p0 picks a timestamp for t1, and waits 2ε = 20 ms until it has passed on every clock.",
      ],
      ["p1 committed", "t2 starts after t1 has committed, so it gets a later timestamp, without any message."],
    ],
  },
};
