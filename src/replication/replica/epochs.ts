import { membersOf } from "../../consensus/raft/configuration.ts";
import { assert } from "../../model/index.ts";
import { epochsFeature, idOffsetMin, isPending, type Restore } from "../timeline.ts";
import { canForward } from "./forwarding.ts";
import type { Replica, ReplicaIO, Settings } from "./replica-options.ts";
import { everyMemberKnows } from "./replica-state.ts";

/** The number of possible offsets. It leaves room for as many ids again below the largest safe integer. */
const idOffsets = idOffsetMin / 2;
const drawAlternatives = 0x400_0000;

/** Adds the clock to the random draws, so that offsets differ even if the draws repeat, as in a shrunk simulation. */
const drawIdOffset = (io: ReplicaIO): number => {
  const drawn = io.random("ids", drawAlternatives) * drawAlternatives + io.random("ids", drawAlternatives);
  return idOffsetMin + ((drawn + Math.floor(io.clock("wall") * 1_000)) % idOffsets);
};

/**
 * Whether no member is known to lack epochs. Members that were never reached may be lost, so they don't block a
 * restore.
 */
export const canRestore = ({ configuration, features }: Replica, { epochs }: Settings): boolean =>
  epochs !== undefined &&
  membersOf(configuration).every((member) => features.get(member)?.includes(epochsFeature) !== false);

const usesEpochs = (s: Replica, io: ReplicaIO, settings: Settings): boolean => {
  if (s.timeline !== null || settings.epochs === "always") return true;
  return canRestore(s, settings) && (s.restore !== null || everyMemberKnows(s, io.self, epochsFeature));
};

/**
 * Logs the leader's epoch, once per term. If the log rejects it, the log also rejects the later proposals of this step.
 */
export const beginEpoch = (s: Replica, io: ReplicaIO, settings: Settings): void => {
  if (s.epochRequest !== 0 || s.role !== "leader" || !usesEpochs(s, io, settings)) return;
  s.epochRequest = ++s.lastId;
  const restore = isPending(s.restore, s.timeline) ? s.restore : null;
  io.log.propose(s.epochRequest, { kind: "epoch", timeMs: s.timeMs, idOffset: drawIdOffset(io), restore });
};

/** Forwards a pending restore to the leader, since the operator may have declared it only at this follower. */
export const forwardRestore = ({ restore, timeline, forwarding, leader, features }: Replica, io: ReplicaIO): void => {
  if (!isPending(restore, timeline) || !canForward(forwarding, leader)) return;
  if (features.get(leader)?.includes(epochsFeature) !== false)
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
