import type { Mutant } from "../../../../tools/simulator/index.ts";
import { namedBugsOf } from "../named-bugs.setup.ts";

/** Known bugs of consensus with a perfect failure detector. */
export const failStopMutants: readonly Mutant[] = [
  namedBugsOf("consensus/flooding")(
    "decides-despite-crash",
    "A process decides after a round in which it detected a crash.",
    ["C4"],
  ),
  namedBugsOf("consensus/hierarchical")(
    "keeps-first-decision",
    "A process adopts the first decision that it receives, not that of the latest round.",
    ["C4"],
  ),
  namedBugsOf("consensus/flooding-uniform")(
    "floods-own-value",
    "A process repeats its own value in each round, and does not relay the others.",
    ["UC4", "C4"],
  ),
  namedBugsOf("consensus/hierarchical-uniform")(
    "decides-without-acks",
    "The leader decides before the others have acknowledged its proposal.",
    ["UC4"],
  ),
];
