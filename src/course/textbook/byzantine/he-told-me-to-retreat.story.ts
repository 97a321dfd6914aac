import type { TellingRun } from "../../../tools/simulator/index.ts";

const traitor = 2;

/** Byzantine generals: among three generals, a lieutenant cannot tell a lying commander from a lying lieutenant. */
export const heToldMeToRetreat: TellingRun = {
  title: "“He told me to retreat”: three generals, one traitor",
  parameters: { n: 3 },
  scenes: [
    {
      caption: "g3 is a traitor. The commander g1 orders both lieutenants to attack.",
      steps: [
        { ms: 0, step: "fault", fault: { kind: "byzantine", at: 0, node: traitor, behaviour: "arbitrary" } },
        { ms: 0, step: "call", process: "g1", request: "order", args: ["attack"] },
        { ms: 1, step: "receive", process: "g2", from: "g1" },
        { ms: 1, step: "receive", process: "g3", from: "g1" },
      ],
    },
    {
      caption: "The lieutenants tell each other what they heard. g3 lies: “He told me to retreat.”",
      steps: [
        { ms: 20, step: "timer", process: "g2", timer: "roundEnds", args: [] },
        { ms: 20, step: "timer", process: "g3", timer: "roundEnds", args: [] },
        { ms: 21, step: "receive", process: "g2", from: "g3" },
      ],
    },
    {
      caption:
        "g2 heard “attack” once and “retreat” once. Had the commander lied, g2 would have heard the same. It falls back to retreat, against the order of a loyal commander. So three generals cannot tolerate a traitor. Four can: a second loyal lieutenant would repeat “attack”, and g2 would follow two of three.",
      steps: [{ ms: 40, step: "timer", process: "g2", timer: "roundEnds", args: [] }],
    },
  ],
  // Picks the last entry of the vocabulary: the order “retreat”, with the path g1, g3.
  decisions: [{ name: "lie", which: traitor, count: 0, value: 7 }],
};
