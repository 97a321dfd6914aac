/*
 * What a cluster on PBFT offers, and what it does not.
 */

/**
 * The most bytes that a store can hold. The limit is low because a checkpoint contains the whole store, and is sent as
 * one message. It is the same at all replicas.
 */
export const pbftStoreBytesMax: number = 32 * 1024 * 1024;

/** The largest message of a client: the largest command, plus the client's proof. */
export const pbftMessageBytesMax: number = 4 * 1024 * 1024 + 64 * 1024;

/** The fewest replicas with which PBFT tolerates one that lies. */
export const pbftReplicasMin = 4;

/** Why a cluster on PBFT cannot have so few replicas. */
export const tooFewForPbft = (replicas: number): string =>
  `PBFT needs 3f + 1 replicas to tolerate f that lie, so ${replicas} tolerate none: use at least ${pbftReplicasMin}`;

/** The response to operators who want to change members or the leader. */
export const notOfferedByPbft =
  "a cluster on PBFT has fixed members, and its replicas choose the primary themselves: this operation is not offered";
