import type { Chapter } from "./concept.ts";

/** The chapter on sending a message to all processes, and on the order of delivery. */
export const broadcast: Chapter = {
  title: "Broadcast",
  concepts: [
    {
      name: "Best-effort broadcast",
      text: "If the sender crashes while sending, only some processes get the message.",
      scenarios: ["broadcast/best-effort"],
      command: "run broadcast/best-effort --network reliable --set asReliable=true",
      violates: "RB4",
      keywords: ["multicast"],
    },
    {
      name: "Reliable broadcast",
      text: "All correct processes deliver a message, or none does.",
      scenarios: ["broadcast/eager-reliable", "broadcast/lazy-reliable"],
      command: "run broadcast/eager-reliable --bug no-relay",
      violates: "RB4",
      keywords: ["multicast"],
    },
    {
      name: "Uniform reliable broadcast",
      text: "If any process delivers a message, even one that then crashes, all correct processes deliver it.",
      scenarios: ["broadcast/uniform-all-ack", "broadcast/uniform-majority-ack"],
      command: "run broadcast/uniform-majority-ack --bug on-first-receipt",
      violates: "URB4",
    },
    {
      name: "FIFO broadcast",
      text: "Messages of one sender are delivered in the order in which it sent them.",
      scenarios: ["broadcast/fifo"],
      command: "run broadcast/fifo --bug delivers-over-gaps",
      violates: "FRB5",
      keywords: ["message ordering"],
    },
    {
      name: "Causal broadcast",
      text: "A message is delivered after all messages that led to it, so a reply never comes before its question.",
      scenarios: ["broadcast/causal-waiting", "broadcast/causal-no-waiting", "broadcast/causal-garbage-collecting"],
      command: "run broadcast/causal-waiting --bug no-wait",
      violates: "CRB5",
      keywords: ["causal order", "hold-back queue"],
    },
    {
      name: "Total-order broadcast",
      text: "All processes deliver all messages in one order.",
      scenarios: [
        "broadcast/total-order-sequencer",
        "broadcast/total-order-lamport",
        "broadcast/total-order-consensus",
      ],
      keywords: ["atomic broadcast", "sequencer", "totally ordered multicast"],
    },
    {
      name: "FIFO-total order broadcast",
      text: "All processes deliver in the same order, which also keeps each sender's messages in the order of sending.",
      scenarios: ["broadcast/fifo-total-order"],
    },
    {
      name: "Gossip",
      text: "Each process tells a few others, and nearly every process is reached.",
      scenarios: ["broadcast/gossip-eager", "broadcast/gossip-lazy", "broadcast/rumour-mongering"],
      command: "run broadcast/gossip-eager --set fanOut=1",
      violates: "PB1",
      keywords: ["epidemic protocol", "probabilistic broadcast", "rumor"],
    },
    {
      name: "Infection curve",
      text: "An epidemic reaches most of 1,000 processes in a few rounds, and misses a predictable share.",
      command: "measure gossip",
      keywords: ["residue", "fan-out", "infect and die"],
    },
    {
      name: "Logged broadcast",
      text: "Broadcast among processes that crash and recover.",
      scenarios: ["broadcast/logged-uniform", "broadcast/logged-best-effort"],
      command: "run broadcast/logged-best-effort --bug reuses-broadcast-ids",
      violates: "LBEB1",
      keywords: ["fail-recovery broadcast", "stubborn broadcast"],
    },
    {
      name: "Byzantine consistent broadcast",
      text: "No two correct processes deliver different messages, but some may deliver none.",
      scenarios: ["byzantine/consistent-broadcast"],
      command: "run byzantine/consistent-broadcast --set asReliable=true",
      violates: "BRB5",
      keywords: ["authenticated echo", "signed echo"],
    },
    {
      name: "Byzantine reliable broadcast",
      text: "All correct processes deliver the same message although the sender lies.",
      scenarios: ["byzantine/reliable-broadcast"],
      keywords: ["bracha", "double echo", "equivocation"],
    },
  ],
};
