/*
 * Names that 0.1.0 exported from `quorate/protocols`. They keep working, and the documentation leaves them out. The
 * build marks each name as deprecated, with the notice above its list.
 */

/** @deprecated Internal to quorate. Use `raft` from `quorate/protocols`. */

// biome-ignore format: one name a line would take pages
export {
  type ConfigurationAt, changed, configurationOf, hasQuorum, isJoint, isVoter, type Leading, type LogEnd, logIgnored,
  majorityAmong, membersOf, type OpenChange, type Progress, type RaftIO, type RaftSpec, type ReadBatch,
  type StoredSnapshot, type TermAndVote, type Transfer, type VoteCase, type VoteGiven,
} from "../../service/consensus/raft/index.ts";

/** @deprecated Internal to quorate. Use `eagerProbabilisticBroadcast` from `quorate/protocols`. */

// biome-ignore format: one name a line would take pages
export {
  pickTargets,
} from "../../course/textbook/broadcast/index.ts";

/** @deprecated Internal to quorate. Use `stateBasedReplication` from `quorate/protocols`. */

// biome-ignore format: one name a line would take pages
export {
  hasSeen, hasSeenAllOf, unionOfSeen, withDot,
} from "../../course/textbook/convergence/index.ts";

/** @deprecated Internal to quorate. Use `perfectLink` from `quorate/protocols`. */

// biome-ignore format: one name a line would take pages
export {
  addNumber, emptyNumberSet, hasNumber, type NumberSet,
} from "../../course/textbook/links/index.ts";

/** @deprecated Internal to quorate. Use `exactlyOnceServer` from `quorate/protocols`. */

// biome-ignore format: one name a line would take pages
export {
  forgetBelow, remainingTime, rememberedOf, timeOfDay,
} from "../../course/textbook/rpc/index.ts";
