import type { OperationRefusal } from "../../replication/index.ts";

const refusalTexts: { readonly [K in OperationRefusal]: string } = {
  "not leader": "it is no longer the leader",
  overloaded: "it is overloaded; try again later",
  transferring: "it is transferring its leadership; try again",
  busy: "another change is in progress; try again when it is done",
  "too early": "it has only just become leader; try again",
  impossible: "no voter would be left, or the named replica does not have the required role",
  "disk full": "its disk is full, and no other voter has space",
  unsupported: "a member runs an older release, or was not reached yet: upgrade all replicas, then try again",
  lags: "the replica has not caught up yet; try again later",
};

/** Why a leader rejects an operator request. */
export const refusalText = (why: string): string => refusalTexts[why as OperationRefusal] ?? why;
