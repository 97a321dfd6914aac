import type { Chapter } from "./concept.ts";

/** The chapter on failure detection, leader election and mutual exclusion. */
export const failuresAndLeaders: Chapter = {
  title: "Failure detection, leader election and mutual exclusion",
  concepts: [
    {
      name: "Perfect failure detector",
      text: "If delays are bounded, a timeout can distinguish a crashed process from a slow one.",
      scenarios: ["detectors/perfect"],
      command: "run detectors/perfect --timing eventually-synchronous",
      violates: "PFD2",
      keywords: ["heartbeat", "timeout", "crash detection"],
    },
    {
      name: "Eventually perfect failure detector",
      text: "Timeouts grow until false suspicions end.",
      scenarios: ["detectors/eventually-perfect"],
      keywords: ["heartbeat", "adaptive timeout"],
    },
    {
      name: "φ-accrual failure detector",
      text: "A degree of suspicion instead of yes or no.",
      scenarios: ["detectors/phi-accrual"],
      keywords: ["phi", "phi accrual", "suspicion level"],
    },
    {
      name: "SWIM",
      text: "Failure detection and membership by gossip.",
      scenarios: ["membership/swim", "membership/gossip"],
      keywords: [
        "membership protocol",
        "gossip membership",
        "incarnation number",
        "refutation",
        "indirect ping",
        "churn",
      ],
    },
    {
      name: "Group membership and view synchrony",
      text: "All processes see the same sequence of member lists (views), and deliver the same messages in each view.",
      scenarios: ["membership/group", "membership/view-synchrony"],
      keywords: ["virtual synchrony", "view-synchronous communication", "group communication", "flush"],
    },
    {
      name: "Leader election",
      text: "All processes agree on who leads.",
      scenarios: ["detectors/leader-election", "detectors/eventual-leader"],
      keywords: ["omega", "Ω", "coordinator"],
    },
    {
      name: "Bully and ring election",
      text: "Two algorithms that elect the process with the highest id.",
      scenarios: ["election/bully", "election/chang-roberts"],
      keywords: ["chang-roberts", "bully algorithm", "ring algorithm", "garcia-molina", "lcr"],
    },
    {
      name: "Split-brain, leases and fencing",
      text: "Two processes may act as leader at once. Leases prevent that if clocks are reliable, and fencing tokens let storage refuse the old leader.",
      scenarios: ["clocks/lease", "mutex/fencing"],
      alsoIn: ["detectors/leader-election", "consensus/raft-lease"],
      command: 'run clocks/lease --set "clock=time of day"',
      violates: "LEASE1",
      keywords: ["two leaders", "stale leader", "fencing token", "distributed lock"],
    },
    {
      name: "Mutual exclusion",
      text: "At most one process is in the critical section.",
      scenarios: [
        "mutex/central",
        "mutex/lamport",
        "mutex/ricart-agrawala",
        "mutex/maekawa",
        "mutex/token-ring",
        "mutex/suzuki-kasami",
      ],
      command: "run mutex/maekawa --set inquire=false",
      violates: "ME2",
      keywords: [
        "mutex",
        "deadlock",
        "starvation",
        "suzuki-kasami",
        "ricart-agrawala",
        "maekawa",
        "token ring",
        "critical section",
        "lock",
      ],
    },
  ],
};
