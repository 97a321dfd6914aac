// Accrual failure detection, elections by messages, membership and mutual exclusion.

export {
  type AccrualFailureDetector,
  type PhiAccrualOptions,
  phiAccrual,
  suspicionThreshold,
} from "../../course/textbook/detectors/index.ts";
export {
  type BullyOptions,
  bully,
  type ChangRobertsOptions,
  changRoberts,
  type Election,
} from "../../course/textbook/election/index.ts";
export {
  type GossipMembership,
  type GroupMembership,
  groupMembership,
  type SwimOptions,
  swim,
  type ViewSynchronous,
  viewSynchrony,
} from "../../course/textbook/membership/index.ts";
export {
  centralMutex,
  lamportMutex,
  type MaekawaOptions,
  type MutualExclusion,
  maekawa,
  ricartAgrawala,
  suzukiKasami,
  type TokenRingOptions,
  tokenRing,
} from "../../course/textbook/mutex/index.ts";
