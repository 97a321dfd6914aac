import type { Mutant } from "../../../../tools/simulator/index.ts";
import { namedBugsOf } from "../../consensus/named-bugs.setup.ts";

/** Known bugs of Nakamoto consensus. */
export const proofOfWorkMutants: readonly Mutant[] = [
  namedBugsOf("byzantine/proof-of-work")(
    "skips-work-check",
    "A miner adopts a longer chain without checking its proofs of work.",
    ["POW1"],
  ),
];
