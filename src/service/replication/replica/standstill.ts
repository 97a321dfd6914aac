/*
 * A replica is in a *standstill* while it can't follow its leader, because its disk is full or it is waiting for a
 * repair. A standstill may last for days, during which the replica learns of no write and of no revoked right. So the
 * replica serves no query and no backup from its own state, not even a serializable one, and checks no rights, since
 * those checks are queries too. Native clients go to the leader, and the other front ends relay their requests to the
 * leader.
 */
import { lacksState } from "./repair.ts";
import type { Replica, ReplicaIO } from "./replica-options.ts";
import type { ReplicaStatus } from "./replica-port.ts";
import { isBehindForSpace, type ReplicaState } from "./replica-state.ts";

const readAgainMs = 100;

const cannotFollow = (s: ReplicaState<unknown>): boolean => isBehindForSpace(s) || lacksState(s);

export const standsStill = (s: ReplicaState<unknown>): boolean => s.catchingUp !== undefined || cannotFollow(s);

export const showsStandstill = (
  status: Pick<ReplicaStatus, "behindForSpace" | "catchesUp" | "repair" | "role">,
): boolean => status.behindForSpace === true || status.catchesUp === true || lacksState(status);

/**
 * Advances the phases of a standstill; called whenever no input is waiting. When the log can follow the leader again,
 * the state is still out of date. So the standstill lasts until the replica has obtained a read index and applied the
 * log up to it.
 */
export const watchStandstill = (s: Replica, io: ReplicaIO): void => {
  if (cannotFollow(s)) s.catchingUp = { kind: "waiting" };
  else if (s.catchingUp?.kind === "waiting" && s.leader !== null) {
    s.catchingUp = { kind: "reading", id: ++s.lastId };
    io.log.read(s.lastId);
  } else if (s.catchingUp?.kind === "applying" && s.applied >= s.catchingUp.index) delete s.catchingUp;
};

/** Handles the log's answer to a request for a read index. Does nothing unless the standstill made that request. */
export const onCatchUpRead = (s: Replica, io: ReplicaIO, id: number, isConfirmed: boolean): void => {
  if (s.catchingUp?.kind !== "reading" || s.catchingUp.id !== id) return;
  if (isConfirmed) s.catchingUp = { kind: "applying", index: s.commit };
  else io.timers.catchUp.set(readAgainMs);
};

export const retryCatchUp = (s: Replica): void => {
  if (s.catchingUp?.kind === "reading") s.catchingUp = { kind: "waiting" };
};
