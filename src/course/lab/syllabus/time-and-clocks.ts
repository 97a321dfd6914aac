import type { Chapter } from "./concept.ts";

/** The chapter on clocks, and on what they can and cannot tell about the order of events. */
export const timeAndClocks: Chapter = {
  title: "Time, clocks and causality",
  concepts: [
    {
      name: "Synchronous, partially synchronous, asynchronous",
      text: "Whether message delays have a bound, and who knows it.",
      scenarios: ["links/synchronous", "links/eventually-synchronous", "links/unknown-bound"],
      command: "run links/synchronous --set pauseMs=100",
      violates: "SYN1",
      keywords: ["timing model", "synchrony", "partial synchrony", "gst", "garbage collection pause"],
    },
    {
      name: "Time-of-day and monotonic clocks",
      text: "A clock that is set back measures a negative duration.",
      scenarios: ["clocks/stopwatch"],
      command: 'run clocks/stopwatch --set "clock=time of day"',
      violates: "MC1",
      keywords: ["wall clock", "physical clock", "elapsed time"],
    },
    {
      name: "Clock synchronization",
      text: "NTP estimates how far a clock is off; the Berkeley algorithm makes clocks agree.",
      scenarios: [
        "clocks/ntp",
        "clocks/ntp-symmetric",
        "clocks/ntp-discipline",
        "clocks/berkeley",
        "clocks/leap-second",
      ],
      keywords: ["ntp", "cristian", "clock skew", "clock drift", "leap second", "smear", "network time protocol"],
    },
    {
      name: "Happens-before and causality",
      text: "An event happens before another if it can have influenced that other event.",
      scenarios: ["clocks/happens-before", "snapshots/causal-history"],
      command: "run snapshots/causal-history",
      keywords: ["happened before", "causal order", "concurrent events", "potential causality"],
    },
    {
      name: "Lamport clocks",
      text: "Counters that give an event a higher timestamp than every event that happens before it.",
      scenarios: ["clocks/lamport", "clocks/ticking"],
      command: "run clocks/lamport --set converse=true",
      violates: "LC1-converse",
      keywords: ["logical clock", "lamport timestamps", "logical time"],
    },
    {
      name: "Vector clocks",
      text: "Timestamps that also show which events are concurrent.",
      scenarios: ["clocks/vector", "clocks/moon"],
      command: "run clocks/vector --bug receive-without-increment",
      violates: "VC1",
      keywords: ["logical clock", "version vector", "moon is made of cheese", "vector timestamps"],
    },
    {
      name: "Hybrid clocks and TrueTime",
      text: "Hybrid clocks keep logical timestamps close to real time. With TrueTime, a commit waits until its timestamp is certainly in the past.",
      scenarios: ["clocks/hybrid", "clocks/commit-wait"],
      command: "run clocks/commit-wait --bug no-wait",
      violates: "EC1",
      keywords: ["hlc", "spanner", "commit wait", "external consistency", "gps clock"],
    },
    {
      name: "Distributed snapshots",
      text: "A consistent picture of all processes and the messages between them.",
      scenarios: ["snapshots/chandy-lamport"],
      keywords: ["global state", "global snapshot", "marker", "consistent cut", "chandy-lamport"],
    },
  ],
};
