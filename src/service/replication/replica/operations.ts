import type { NodeId } from "../../../model/index.ts";
import { coordinationFeature, hashCostsFeature } from "../entry.ts";
import { isPending, type Restore } from "../timeline.ts";
import { takeRestore } from "./epochs.ts";
import type { Replica, ReplicaIO, Settings } from "./replica-options.ts";
import type { OperationRefusal, OperatorAction } from "./replica-port.ts";
import { everyMemberKnows } from "./replica-state.ts";

/**
 * The handshake refuses a peer that lacks one of these features. So enabling one needs no announcement, which a member
 * that is down could not make.
 */
const featuresOfEveryMember: readonly string[] = [coordinationFeature, hashCostsFeature];

const enable = (s: Replica, io: ReplicaIO, request: number, feature: string): void => {
  const isSupported = featuresOfEveryMember.includes(feature) || everyMemberKnows(s, io.self, feature);
  if (!isSupported) return endOperation(s, io, request, "unsupported");
  io.log.propose(request, { kind: "enable", timeMs: s.timeMs, feature });
};

const declareRestore = (s: Replica, io: ReplicaIO, settings: Settings, restore: Restore): void => {
  takeRestore(s, io, settings, restore);
  endRestores(s, io);
};

/** Completes restore operations once the restore is committed, under any leader. */
export const endRestores = (s: Replica, io: ReplicaIO): void => {
  if (isPending(s.restore, s.timeline)) return;
  for (const [request, { kind }] of s.operating) if (kind === "restore") endOperation(s, io, request, null);
};

/** Starts an operator's action. */
export const operate = (s: Replica, io: ReplicaIO, settings: Settings, id: number, operation: OperatorAction): void => {
  const request = ++s.lastId;
  s.operating.set(request, { id, kind: operation.kind, ...(operation.kind === "transfer" && { to: operation.to }) });
  if (operation.kind === "transfer") io.log.transferLeadership(request, operation.to);
  else if (operation.kind === "change members") io.log.changeMembers(request, operation.change);
  else if (operation.kind === "enable") enable(s, io, request, operation.feature);
  else if (operation.kind === "restore") declareRestore(s, io, settings, operation.restore);
  else {
    const { member, address } = operation;
    io.log.propose(request, { kind: "address", timeMs: s.timeMs, member, address });
  }
};

/** Reports the outcome of an operation, if it is still pending. */
export const endOperation = (
  s: Replica,
  io: ReplicaIO,
  request: number,
  refusal: OperationRefusal | null,
  leader: NodeId | null = s.leader,
): void => {
  const operation = s.operating.get(request);
  if (operation === undefined) return;
  s.operating.delete(request);
  io.up.operated(operation.id, refusal, leader);
};

/** Completes the leadership transfers whose target is now the leader. The log refuses every other transfer. */
export const endTransfers = (s: Replica, io: ReplicaIO): void => {
  for (const [request, { to }] of s.operating) if (to === s.leader) endOperation(s, io, request, null);
};

/** Completes the operation whose entry was applied. Appending is not enough, since a new leader may drop the entry. */
export const endApplied = (s: Replica, io: ReplicaIO, applied: number): void => {
  for (const [request, { index }] of s.operating) if (index === applied) endOperation(s, io, request, null);
};

/**
 * Ends the logged operations and restores with `outcome unknown` when their leader is gone. The next leader may still
 * commit them, but this replica may never learn of that. The operations are idempotent, so the client can retry them.
 */
export const abandonUnapplied = (s: Replica, io: ReplicaIO): void => {
  for (const [request, { kind, index }] of s.operating)
    if (index !== undefined || kind === "restore") endOperation(s, io, request, "outcome unknown");
};
