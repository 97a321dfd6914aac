import type { TellingRun } from "../../../tools/simulator/index.ts";
import { losses } from "../scene-steps.setup.ts";

const generals = ["general 1", "general 2"] as const;
const evening = (ms: number): TellingRun["scenes"][number]["steps"] =>
  generals.map((process) => ({ ms, step: "timer", process, timer: "sunset", args: [] }));

/** Two generals: the messenger with the answer is caught. */
export const lostAcknowledgement: TellingRun = {
  title: "The acknowledgement is lost",
  decisions: losses(2, [1, 0, 0]),
  model: { network: "fair-loss" },
  parameters: { messengers: 2 },
  scenes: [
    {
      caption: "General 1 sends a messenger: “We attack together.” He arrives.",
      steps: [{ ms: 10, step: "receive", process: "general 2", from: "general 1" }],
    },
    {
      caption: "General 2 sends one back: “Agreed.” He is caught.",
      steps: evening(20),
    },
    {
      caption:
        "General 2 has all that the plan asks for and attacks. General 1 heard nothing. Was its own messenger caught, or the answer? It cannot know, and stays.",
      steps: evening(40),
    },
  ],
};
