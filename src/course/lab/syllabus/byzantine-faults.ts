import type { Chapter } from "./concept.ts";

/** The chapter on processes that lie. */
export const byzantineFaults: Chapter = {
  title: "Byzantine faults",
  concepts: [
    {
      name: "Byzantine generals",
      text: "Loyal generals agree although a traitor sends different orders.",
      scenarios: ["byzantine/oral-messages"],
      keywords: ["traitor", "oral messages", "byzantine agreement", "byzantine failure"],
    },
    {
      name: "The 3f + 1 bound",
      text: "Three processes cannot tolerate one liar; four can.",
      command: "bounds --hexagon",
      keywords: ["3f+1", "2f+1", "one third", "hexagon"],
    },
    {
      name: "Signed messages",
      text: "With signatures three generals tolerate one traitor, if messages arrive in time.",
      scenarios: ["byzantine/signed-messages", "byzantine/signed-broadcast"],
      command: "run byzantine/signed-messages --timing eventually-synchronous",
      violates: "IC2",
      keywords: ["signatures", "dolev-strong"],
    },
    {
      name: "PBFT",
      text: "A replicated service whose replicas may lie.",
      scenarios: ["byzantine/pbft"],
      keywords: ["practical byzantine fault tolerance", "byzantine consensus", "bft"],
    },
    {
      name: "HotStuff",
      text: "Replicas that may lie agree on a chain of blocks. Each block has a new leader, and a quorum of votes certifies it.",
      scenarios: ["byzantine/hotstuff"],
      keywords: ["blockchain", "pacemaker", "quorum certificate", "three-chain", "view synchronization"],
    },
    {
      name: "Weak and strong Byzantine consensus",
      text: "Strong validity keeps a liar from imposing its value.",
      scenarios: ["byzantine/weak-consensus", "byzantine/strong-consensus"],
      command: "run byzantine/weak-consensus --runs 50",
      keywords: ["weak validity", "strong validity"],
    },
    {
      name: "Open membership and Bitcoin",
      text: "Agreement among processes that are not registered anywhere.",
      scenarios: ["byzantine/proof-of-work"],
      keywords: [
        "proof of work",
        "sybil attack",
        "double spending",
        "longest chain",
        "mining",
        "sybil",
        "nakamoto",
        "blockchain",
      ],
    },
  ],
};
