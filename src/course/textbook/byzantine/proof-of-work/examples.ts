import type { TimedExamples } from "../../timed-example.setup.ts";

export const proofOfWorkExamples: TimedExamples = {
  "byzantine/proof-of-work": {
    set: { confirmations: 2, blocks: 2, forges: false },
    hidesCopies: true,
    parts: [
      ["p0 confirmed(block 1", "p1 finds two blocks by work. The second one confirms the first."],
      [
        "p0 ignores",
        "The attacker shows a longer chain under made-up names. Its blocks lack the work, so the miners ignore it.",
      ],
      ["p0 confirmed(block 2", "The honest chain grows on."],
    ],
  },
};
