import type { Mutant } from "../../../../tools/simulator/index.ts";
import { namedBugsOf } from "../../consensus/named-bugs.setup.ts";

const weak = namedBugsOf("byzantine/weak-consensus");
const strong = namedBugsOf("byzantine/strong-consensus");

/** Known bugs of Byzantine consensus. */
export const byzantineConsensusMutants: readonly Mutant[] = [
  weak("decides-no-op", "The first entry of the log is decided even if it is empty.", ["WBC2"]),
  strong("never-decides-null", "If no value has f + 1 proposers, the latest proposal is decided.", ["BC2"]),
];
