import { equal, type NodeId } from "../../../model/index.ts";
import {
  type Configuration,
  changed,
  configurationOf,
  hasQuorum,
  isJoint,
  isVoter,
  type MembershipChange,
  membersOf,
} from "./configuration.ts";
import { bestSuccessor } from "./leadership-transfer.ts";
import { append, configurationIndex, configurationOfServer, lastLogIndex } from "./log.ts";
import { trackMembers } from "./progress.ts";
import type { Settings } from "./raft-options.ts";
import type { ConfigurationAt, Leading, OpenChange, RaftIO, RaftState } from "./raft-state.ts";
import { beginRound, confirmReads, roundOf } from "./read-index.ts";
import type { LogIndex, Refusal, RequestId } from "./replicated-log.ts";
import { becomeFollower } from "./roles.ts";

/** Appends a new configuration, which takes effect immediately. */
const appendConfiguration = (s: RaftState, io: RaftIO, settings: Settings, configuration: Configuration): void => {
  append(s, io, { kind: "configuration", term: s.currentTerm, configuration });
  trackMembers(s, io);
  // Check the pending reads now: the replies so far may be a quorum of the new voters, and no further reply may come.
  confirmReads(s, io, settings);
};

const sameNodes = (some: readonly NodeId[], others: readonly NodeId[]): boolean =>
  some.length === others.length && some.every((node, at) => node === others[at]);

/** Adds new members as learners first. As voters with an empty log, they would delay every commit. */
const admitLearners = (
  s: RaftState,
  io: RaftIO,
  settings: Settings,
  before: Configuration,
  newcomers: readonly NodeId[],
): void => appendConfiguration(s, io, settings, configurationOf(before.voters, [...before.learners, ...newcomers]));

/**
 * The next configuration on the way to `after`. A sole voter first adds one other voter, so that it is part of every
 * majority. Otherwise it could lose the change with its last write, and elect itself beside the leader of the others.
 */
const nextStep = (io: RaftIO, leading: Leading, before: Configuration, after: Configuration): Configuration => {
  const added = after.voters.filter((node) => !before.voters.includes(node));
  if (before.voters.length > 1 || added.length === 0) return after;
  const [first] = added.sort((one, other) => roundOf(io, leading, other) - roundOf(io, leading, one));
  return changed(before, { voters: [first!] });
};

/**
 * Starts the change, or its next step. If the voters change, it goes through a joint configuration, which needs a
 * majority of both sets.
 */
const beginChange = (
  s: RaftState,
  io: RaftIO,
  settings: Settings,
  leading: Leading,
  change: MembershipChange,
): void => {
  const before = configurationOfServer(s);
  const goal = changed(before, change);
  // Only a server that repairs its disk starts without its last write.
  const after = settings.repairs === null ? goal : nextStep(io, leading, before, goal);
  if (sameNodes(before.voters, after.voters) || !settings.rules.goesJoint(before, after))
    return appendConfiguration(s, io, settings, after);
  io.mark("enters a joint configuration");
  appendConfiguration(s, io, settings, {
    voters: after.voters,
    votersOutgoing: before.voters,
    learners: after.learners,
  });
};

/** Why a membership change isn't possible now, or null. */
const refusalOfChange = (
  s: RaftState,
  io: RaftIO,
  { rules }: Settings,
  leading: Leading,
  change: MembershipChange,
): Refusal | null => {
  if (leading.transfer !== null) return "transferring";
  if (rules.isChanging(leading.change !== null, configurationIndex(s), s.commitIndex)) return "busy";
  if (!rules.mayChangeMembers(s.commitIndex >= leading.firstIndex)) return "too early";
  const before = configurationOfServer(s);
  if (isJoint(before)) return "busy";
  const after = changed(before, change);
  // Only new members need an address. A replica that replaces a lost voter may never have known that voter's address.
  const isKnown = membersOf(after).every((node) => io.nodes.includes(node) || membersOf(before).includes(node));
  return after.voters.length === 0 || !isKnown ? "impossible" : null;
};

/** A request to change the members. */
export const changeMembers = (
  s: RaftState,
  io: RaftIO,
  settings: Settings,
  id: RequestId,
  change: MembershipChange,
): void => {
  const { leading } = s;
  if (leading === null) return io.up.refused(id, "not leader", s.leader);
  const refusal = refusalOfChange(s, io, settings, leading, change);
  if (refusal !== null) return io.up.refused(id, refusal, io.self);
  const before = configurationOfServer(s);
  const { voters } = changed(before, change);
  const toCatchUp = voters.filter((node) => !before.voters.includes(node));
  const newcomers = toCatchUp.filter((node) => !before.learners.includes(node));
  leading.change = { id, change, waitsFor: toCatchUp };
  if (newcomers.length > 0) admitLearners(s, io, settings, before, newcomers);
  io.timers.catchUp.set(settings.catchUpMs);
  continueChange(s, io, settings, leading);
};

/**
 * Whether a majority of the voters after the change has answered since it became ready. Earlier answers prove nothing:
 * the operator may have stopped a replica just before the request. These voters must also have the committed entries,
 * since a follower with a full disk answers, but stores nothing.
 */
const keepsMajority = (s: RaftState, io: RaftIO, settings: Settings, leading: Leading, open: OpenChange): boolean => {
  const before = configurationOfServer(s);
  const after = changed(before, open.change);
  if (sameNodes(before.voters, after.voters)) return true;
  if (open.proof === undefined) {
    beginRound(io, settings, leading);
    open.proof = { round: leading.round, index: s.commitIndex };
    io.timers.catchUp.set(settings.electionTimeoutMs);
  }
  const { round, index } = open.proof;
  const follows = (node: NodeId): boolean =>
    roundOf(io, leading, node) >= round && leading.progress[node]!.matchIndex >= index;
  return hasQuorum(after, (node) => node === io.self || follows(node));
};

/** Continues a change once the new voters have nearly the whole log, so that their votes don't delay commits. */
export const continueChange = (s: RaftState, io: RaftIO, settings: Settings, leading: Leading): void => {
  const { change } = leading;
  if (change === null || change.waitsFor === null) return;
  if (settings.rules.isChanging(false, configurationIndex(s), s.commitIndex)) return;
  const enough = lastLogIndex(io) - settings.catchUpEntries;
  const lags = (node: NodeId): boolean => {
    const progress = leading.progress[node];
    return progress !== null && progress !== undefined && (progress.matchIndex === 0 || progress.matchIndex < enough);
  };
  if (change.proof === undefined && change.waitsFor.some(lags)) return;
  if (settings.keepsMajority && !keepsMajority(s, io, settings, leading, change)) return;
  io.timers.catchUp.cancel();
  leading.change = { id: change.id, change: change.change, waitsFor: null };
  beginChange(s, io, settings, leading, change.change);
};

/** The new voters didn't catch up or answer in time. They stay learners, and the set of voters is unchanged. */
export const giveUpChange = (s: RaftState, io: RaftIO): void => {
  const { leading } = s;
  if (leading === null || leading.change === null || leading.change.waitsFor === null) return;
  const { id, proof } = leading.change;
  leading.change = null;
  io.up.refused(id, proof === undefined ? "lags" : "no majority", io.self);
};

/** A leader that was removed from the cluster steps down. */
const resign = (s: RaftState, io: RaftIO, settings: Settings, leading: Leading): void => {
  io.mark("resigns, for it is no member any more");
  const successor = bestSuccessor(s, leading);
  if (successor !== null) io.sessions.send(successor, { kind: "TimeoutNow", term: s.currentTerm });
  becomeFollower(s, io, settings, s.currentTerm, null);
};

/** The latest configuration known to be committed. */
const committedConfiguration = ({ configurations, commitIndex }: RaftState): ConfigurationAt => {
  let at = configurations.length - 1;
  while (at > 0 && configurations[at]!.index > commitIndex) at--;
  return configurations[at]!;
};

/** The commit index advanced: leaves a joint configuration, completes a change, or lets a removed leader step down. */
export const onCommitted = (s: RaftState, io: RaftIO, settings: Settings, leading: Leading): void => {
  const latest = configurationOfServer(s);
  const index: LogIndex = configurationIndex(s);
  const joint = settings.rules.jointToLeave(s.configurations.at(-1)!, committedConfiguration(s));
  if (joint !== null)
    return appendConfiguration(
      s,
      io,
      settings,
      configurationOf(joint.configuration.voters, joint.configuration.learners),
    );
  if (isJoint(latest)) return;
  if (index > s.commitIndex) return;
  const { change } = leading;
  if (change !== null && change.waitsFor === null) {
    if (!equal(changed(latest, change.change), latest)) return beginChange(s, io, settings, leading, change.change);
    leading.change = null;
    io.up.membersChanged(change.id, index);
  } else if (change !== null) continueChange(s, io, settings, leading);
  if (!isVoter(latest, io.self)) resign(s, io, settings, leading);
};
