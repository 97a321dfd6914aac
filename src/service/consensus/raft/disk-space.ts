import type { NodeId } from "../../../model/index.ts";
import { beginLeadershipTransfer, bestSuccessor, rememberSpace } from "./leadership-transfer.ts";
import { configurationOfServer } from "./log.ts";
import type { DiskSpaceReply } from "./messages.ts";
import type { Settings } from "./raft-options.ts";
import type { Leading, RaftIO, RaftState } from "./raft-state.ts";
import type { RequestId } from "./replicated-log.ts";

/** The initial state of the search for a voter with disk space, which starts anew in each term. */
const askedNobody = { requests: 0, replies: [], isRefused: false } as const;

/** The other voters, as far as the leader knows. */
const othersWhoVote = (s: RaftState, io: RaftIO): readonly NodeId[] =>
  configurationOfServer(s).voters.filter((node) => node !== io.self);

/**
 * Chooses the successor of a leader without disk space: a voter with space. Returns `undefined` while replies are
 * missing, and null if there is no successor. A voter that doesn't reply may run a release that doesn't know the
 * request, so it is chosen as a last resort, after an election timeout. Voters with a full disk are never chosen,
 * because full replicas would pass the leadership around endlessly.
 */
const successorWithSpace = (
  s: RaftState,
  io: RaftIO,
  { electionTimeoutMs, heartbeatMs }: Settings,
  leading: Leading,
): NodeId | null | undefined => {
  const { requests, replies } = s.noSpace!;
  const voters = othersWhoVote(s, io);
  const withSpace = voters.filter((node) => replies.some((reply) => reply.node === node && reply.hasSpace));
  if (withSpace.length > 0) return bestSuccessor(s, leading, ({ node }) => withSpace.includes(node));
  const silent = voters.filter((node) => !replies.some((reply) => reply.node === node));
  if (silent.length > 0 && requests * heartbeatMs <= electionTimeoutMs) return undefined;
  return bestSuccessor(s, leading, ({ node, isActive }) => isActive && silent.includes(node));
};

/** A leader without disk space can't write, so it hands over to a voter with space. */
const leaveForSpace = (s: RaftState, io: RaftIO, settings: Settings, leading: Leading): void => {
  const { noSpace } = s;
  if (noSpace === null || leading.transfer !== null || leading.change !== null) return;
  const successor = successorWithSpace(s, io, settings, leading);
  if (successor === undefined) return;
  if (successor !== null) {
    io.mark("hands over because its disk is full");
    return beginLeadershipTransfer(s, io, settings, leading, null, successor);
  }
  if (noSpace.isRefused) return;
  noSpace.isRefused = true;
  io.mark("leads on without disk space");
  io.up.refused(noSpace.id, "disk full", io.self);
};

/**
 * Asks the other voters whether they have disk space. Repeated with each heartbeat, because messages get lost and disks
 * are freed.
 */
export const seekSpace = (s: RaftState, io: RaftIO, settings: Settings): void => {
  const { noSpace, leading } = s;
  if (noSpace === null || leading === null || !settings.rules.leavesForSpace()) return;
  noSpace.requests++;
  // Send early: the full disk may delay everything that waits for durability.
  io.early(() => {
    for (const node of othersWhoVote(s, io)) io.sessions.send(node, { kind: "DiskSpace", term: s.currentTerm });
  });
  leaveForSpace(s, io, settings, leading);
};

/** Starts over in a new term, with no replies yet. */
export const seekSpaceAnew = (s: RaftState, io: RaftIO, settings: Settings): void => {
  if (s.noSpace === null) return;
  s.noSpace = { id: s.noSpace.id, ...askedNobody, replies: [] };
  seekSpace(s, io, settings);
};

/** The host reports whether this process has disk space. */
export const onDiskSpace = (s: RaftState, io: RaftIO, settings: Settings, id: RequestId, hasSpace: boolean): void => {
  s.noSpace = hasSpace ? null : { id, ...askedNobody, replies: [] };
  seekSpace(s, io, settings);
};

/**
 * Answers a leader without disk space. A server with damaged files reports no space, since it would hand the leadership
 * back at once.
 */
export const onDiskSpaceRequest = (s: RaftState, io: RaftIO, leader: NodeId): void => {
  const hasSpace = s.noSpace === null && s.damage === undefined;
  io.sessions.send(leader, { kind: "DiskSpaceReply", term: s.currentTerm, hasSpace });
};

/** A voter reports whether it has disk space. The latest report counts. */
export const onDiskSpaceReply = (
  s: RaftState,
  io: RaftIO,
  settings: Settings,
  node: NodeId,
  { hasSpace }: DiskSpaceReply,
): void => {
  const { noSpace, leading } = s;
  if (noSpace === null || leading === null) return io.note("has space again, or is no longer leader");
  rememberSpace(noSpace, node, hasSpace);
  leaveForSpace(s, io, settings, leading);
};
