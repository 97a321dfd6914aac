import type { AccessRefusal, OperationRefusal } from "../../replication/index.ts";

/** The texts for refusals by access control, which are the same for every kind of request. */
export const accessRefusalTexts: { readonly [K in AccessRefusal]: string } = {
  "permission denied":
    "permission denied: the user does not exist, or none of its roles allows this. Log in as another user, or have root grant a role",
  "no user": "access control is enabled: use a certificate, or a user name and password",
  "authentication failed": "the user name or the password is wrong",
  "certificate revoked": "the certificate is revoked: get a new one",
};

const refusalTexts: { readonly [K in OperationRefusal | AccessRefusal]: string } = {
  ...accessRefusalTexts,
  "not leader": "it is no longer the leader",
  overloaded: "it is overloaded; try again later",
  transferring: "it is transferring its leadership; try again",
  busy: "another change is in progress; try again when it is done",
  "too early": "it has only just become leader; try again",
  impossible: "no voter would be left, or the named replica does not have the required role",
  "disk full": "its disk is full, and no other voter has space",
  unsupported: "a member is down or runs an older release: start and upgrade all replicas, then try again",
  lags: "the replica has not caught up yet; try again later",
  "no majority":
    "a majority of the voters would not be running afterwards, so the cluster would stop. Check the id, and see in `quorate status` which replicas are down or behind",
  "not elected": "another replica was elected",
  "outcome unknown": "it lost its leadership before it knew the outcome",
};

/** The text that explains why a leader rejected an operator request. */
export const refusalText = (why: string): string => refusalTexts[why as OperationRefusal] ?? why;
