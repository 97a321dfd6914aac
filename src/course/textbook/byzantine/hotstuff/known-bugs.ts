import type { Mutant } from "../../../../tools/simulator/index.ts";
import { namedBugsOf } from "../../consensus/named-bugs.setup.ts";
import type { HotStuffBug } from "./hotstuff-types.ts";

const known = namedBugsOf<HotStuffBug | "wishes-only-once">("byzantine/hotstuff");
const fork = ["HS3", "LOG1", "LOG2"];

/** Known bugs of HotStuff and its pacemaker. */
export const hotStuffMutants: readonly Mutant[] = [
  known("ignores-lock", "A replica votes for a block that conflicts with its locked block.", ["HS5", ...fork]),
  known(
    "two-chain",
    "Replicas lock and commit one round earlier. A new leader can then miss a lock, and its view can fail.",
    ["HS2"],
  ),
  known(
    "commits-across-gaps",
    "Three certified blocks commit the first although their views are not consecutive (relab/hotstuff#249).",
    ["HS6", ...fork],
  ),
  known("votes-for-both-blocks", "A replica votes for every block that the leader proposes in a view.", [
    "HS1",
    ...fork,
  ]),
  known("counts-signer-twice", "The check of a certificate counts votes, not different signers.", [
    "HS4",
    "HS5",
    "HS6",
    "LOG1",
    "LOG2",
  ]),
  known("forgets-voted-view", "A restarted replica has forgotten that it voted in its view.", ["HS5", "HS1"]),
  known("wishes-only-once", "The pacemaker does not repeat its wish for the next view, which may be lost.", [
    "LOG4",
    "LOG5",
  ]),
];
