import { type TimedExamples, traitor } from "../timed-example.setup.ts";

export const byzantineExamples: TimedExamples = {
  "byzantine/reliable-broadcast": {
    calls: [[1, "p0", "broadcast", "attack"]],
    faults: [traitor(0, "equivocate")],
    hides: { "messages of the ready round": ["ready"] },
    decisions: [1, 2, 3].map((to) => ({ name: "face", which: 0, count: to, value: Number(to === 3) })),
    parts: [
      [7, "The sender p0 is a traitor: it tells p1 and p2 to attack, and p3 to retreat."],
      [13, "Each process echoes what it received. Only “attack” gets three echoes."],
      ["p3 deliver", "The ready round spreads that result. Every correct process delivers “attack”, even p3."],
    ],
  },
  "byzantine/signed-broadcast": {
    parts: [
      ["p0 deliver", "The sender collects signed echoes. It needs three of four, as without signatures."],
      [
        "p3 deliver",
        "It shows the three signatures to all. They prove the quorum, so the processes need no round among themselves.",
      ],
    ],
    hidesCopies: true,
  },
  "byzantine/signed-messages": {
    faults: [traitor(0, "twins")],
    calls: [
      [0, "g1", "order", "attack"],
      [0, "g1", "order", "retreat"],
    ],
    seed: 9,
    parts: [
      [7, "The commander g1 is a traitor. It signs both orders, and shows “attack” only to g2."],
      [12, "The lieutenants relay what they received. The signatures prove to each that g1 gave both orders."],
      ["g2 obey", "Both hold the same two orders, so both follow the default and retreat."],
    ],
  },
};
