import { assert } from "../../../model/index.ts";
import { idOffsetMin, isPending, type Restore } from "../timeline.ts";
import { canForward } from "./forwarding.ts";
import type { Replica, ReplicaIO, Settings } from "./replica-options.ts";

/** The number of possible offsets. As many ids again fit between the highest offset and the largest safe integer. */
const idOffsets = idOffsetMin / 2;
const drawAlternatives = 0x400_0000;

/**
 * An id offset that jumps about with the term, as a drawn one does. It serves scenarios that the explorer may search,
 * because the explorer has no clock and can't try every draw. It would repeat after a restore, so they must have none.
 *
 * Most runs have few terms, and should still refute a state machine that expects ids to grow. The multiples of this
 * factor never repeat their fractional part, which falls from term 1 to term 3, and rises in term 4.
 */
export const scatteredIdOffset = (term: number): number =>
  idOffsetMin + Math.floor(((term * Math.SQRT1_2) % 1) * idOffsets);

/**
 * Picks a random id offset. The wall clock is mixed in, so that offsets differ even if the random numbers repeat, as
 * they do in a minimized simulation run.
 */
const drawIdOffset = (io: ReplicaIO): number => {
  const drawn = io.random("ids", drawAlternatives) * drawAlternatives + io.random("ids", drawAlternatives);
  return idOffsetMin + ((drawn + Math.floor(io.clock("wall") * 1_000)) % idOffsets);
};

/**
 * Proposes the leader's epoch entry, once per term. No client request can be logged before this entry: if the log
 * rejects the entry, it also rejects the proposals that follow in the same step.
 */
export const beginEpoch = (s: Replica, io: ReplicaIO, settings: Settings): void => {
  if (s.epochRequest !== 0 || s.role !== "leader") return;
  s.epochRequest = ++s.lastId;
  const restore = isPending(s.restore, s.timeline) ? s.restore : null;
  const { policy, rules } = settings;
  const idOffset = rules.idOffsetOfTerm(s.term, () => drawIdOffset(io));
  const epoch = { idOffset, restore, ...(policy !== undefined && { policy }) };
  io.log.propose(s.epochRequest, { kind: "epoch", timeMs: s.timeMs, ...epoch });
};

/** Forwards a pending restore to the leader, since the operator may have declared it only at this follower. */
export const forwardRestore = ({ restore, timeline, forwarding, leader }: Replica, io: ReplicaIO): void => {
  if (!isPending(restore, timeline) || !canForward(forwarding, leader)) return;
  io.forwards.send(leader, { kind: "restore", restore: restore! });
};

/** Accepts a restore from the operator or from a follower. */
export const takeRestore = (s: Replica, io: ReplicaIO, settings: Settings, restore: Restore): void => {
  assert(restore.floor > restore.after, "a restore raises the floor");
  if (!isPending(restore, s.timeline) || restore.after <= (s.restore?.after ?? -1)) return;
  s.restore = restore;
  s.epochRequest = 0;
  beginEpoch(s, io, settings);
  forwardRestore(s, io);
};
