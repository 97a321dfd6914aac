import type { Mutant } from "../../../../tools/simulator/index.ts";
import { namedBugsOf } from "../named-bugs.setup.ts";
import type { MultiPaxosBug } from "./multi-paxos-types.ts";
import type { ViewstampedBug } from "./viewstamped-types.ts";

const multi = namedBugsOf<MultiPaxosBug>("consensus/multi-paxos");
const flexible = namedBugsOf<MultiPaxosBug>("consensus/flexible-paxos");
const viewstamped = namedBugsOf<ViewstampedBug>("consensus/viewstamped");

const unsafe = ["LOG1", "ProposalsAreSafe"];
const lost = ["LOG1", "ViewsAreSafe", "LogsAreKept", "LogsFollowPrimary"];

/** Known bugs of the replicated logs. */
export const logMutants: readonly Mutant[] = [
  multi("skips-phase-1", "A new leader proposes without waiting for promises.", unsafe),
  multi("leaves-holes", "A new leader does not fill holes with no-ops, so all later entries wait forever.", ["LOG4"]),
  multi("overwrites-votes", "A new leader fills every unfinished slot with a no-op, even if it has votes.", unsafe),
  multi(
    "reuses-compacted-slots",
    "An acceptor discards the votes of committed slots, and does not tell a new leader to skip these slots.",
    unsafe,
  ),
  multi(
    "id-before-round",
    "Ballots are ordered by process id first, so no replica can outbid a crashed leader with a higher id.",
    ["LOG4", "LOG5"],
  ),
  flexible("elected-by-phase-2-quorum", "Phase 1 uses the small quorum of phase 2.", unsafe),
  viewstamped("skips-recovery", "A restarted replica takes part at once, with an empty log.", lost),
  viewstamped("longest-log-wins", "A new primary adopts the longest log, even if it is from an earlier view.", lost),
  viewstamped("keeps-log-of-old-view", "A backup that missed a view change joins the new view with its old log.", lost),
];
