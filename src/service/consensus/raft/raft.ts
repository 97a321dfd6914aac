import { hostFiles } from "../../../model/files/file-store.ts";
import type { Module, NodeId } from "../../../model/index.ts";
import { configurationOf, isVoter, membersOf } from "./configuration.ts";
import { findDamage, repairFiles } from "./damaged-files.ts";
import { onDiskSpace, seekSpace } from "./disk-space.ts";
import { checkQuorum, hastenElection, standForElection } from "./election.ts";
import { keepSpace, noteBlocked, recallLack } from "./full-follower.ts";
import { giveUpTransfer, leaveForDisk, transferLeadership } from "./leadership-transfer.ts";
import { append, configurationOfServer, loadConfigurations } from "./log.ts";
import { findLoss, onRepaired } from "./lost-entries.ts";
import { changeMembers, giveUpChange } from "./membership.ts";
import { refuseAsked, refuseReadsAhead } from "./pending-requests.ts";
import { propose } from "./proposals.ts";
import { type RaftOptions, type Settings, settingsOf } from "./raft-options.ts";
import type { RaftIO, RaftSpec, RaftState } from "./raft-state.ts";
import { askLeader, giveUpAsking, read } from "./read-index.ts";
import { receive } from "./receive.ts";
import { sayRepair } from "./repair-status.ts";
import { flush, hasNothingToSend, onCommitPatience, onHeartbeat, onSession, onStored } from "./replication.ts";
import { awaitElection, defersToOthers, enterTerm, hearLeader, missLeader } from "./roles.ts";
import { cutFiles, dropFiles, removeFiles, sweepFiles } from "./snapshot-files.ts";
import { beginHandover, handOn } from "./snapshot-handover.ts";
import { endIdleTransfers } from "./snapshot-sending.ts";
import { cleanSnapshots, dropSnapshot, saveSnapshot } from "./snapshot-store.ts";

const initialState = (): RaftState => ({
  role: "follower",
  currentTerm: 0,
  votedFor: null,
  leader: null,
  commitIndex: 0,
  lastApplied: 0,
  lastIncludedIndex: 0,
  lastIncludedTerm: 0,
  forgotten: { index: 0, term: 0 },
  storedIndex: 0,
  configurations: [],
  isLoyal: false,
  votesGranted: [],
  isTransfer: false,
  leading: null,
  noSpace: null,
  readsOpen: 0,
  asked: [],
  toAsk: [],
  serial: 0,
  confirmed: [],
  handover: null,
  saving: null,
  received: null,
  said: { role: "follower", term: 0, leader: null },
});

/**
 * Makes this server the only voter, for the option `isSurvivor`. Uses a new term, so that no other log has a different
 * entry with the same index and term.
 */
const voteAlone = (s: RaftState, io: RaftIO, settings: Settings): void => {
  enterTerm(s, io, settings, s.currentTerm + 1, io.self);
  append(s, io, { kind: "configuration", term: s.currentTerm, configuration: configurationOf([io.self], []) });
};

/**
 * Restores the durable state: term, vote, log and snapshot. A leader will send the commit index beyond the snapshot.
 */
const boot = (s: RaftState, io: RaftIO, settings: Settings): void => {
  const { termAndVote, snapshot, entries } = io.disk;
  s.currentTerm = termAndVote.value.term;
  s.votedFor = termAndVote.value.votedFor;
  if (entries.end === 0) entries.cutBefore(1);
  cleanSnapshots(io);
  if (snapshot.value !== null) {
    s.lastIncludedIndex = snapshot.value.head.lastIncludedIndex;
    s.lastIncludedTerm = snapshot.value.head.lastIncludedTerm;
    s.forgotten = { index: s.lastIncludedIndex, term: s.lastIncludedTerm };
    s.commitIndex = s.lastIncludedIndex;
    beginHandover(s, io);
  }
  loadConfigurations(s, io, settings);
  findLoss(s, io, settings);
  findDamage(s, io, settings);
  recallLack(s, io);
  if (s.damage?.isUsable !== false) cutFiles(io);
  if (s.doubt !== undefined || s.damage !== undefined) sayRepair(s, io);
  if (settings.isSurvivor) voteAlone(s, io, settings);
  const configuration = configurationOfServer(s);
  io.up.membership(configuration, s.configurations[s.configurations.length - 1]!.index);
  // A single member needs no election timeout. Any other server with leases starts as if it had just heard from a
  // leader, because its previous incarnation may have granted a lease that is still valid.
  if (membersOf(configuration).length === 1 && isVoter(configuration, io.self)) io.timers.election.set(0);
  else if (settings.lease !== null) hearLeader(s, io, settings);
  else awaitElection(s, io, settings);
};

/**
 * Handles the end of the session with the leader. The sessions of a killed process close long before an election
 * timeout. So every server that notices starts an election early, each after a different delay so that they don't split
 * the votes, and stops refusing votes to other candidates. This changes only the timing of elections, not their rules.
 * A server that granted the leader a lease still respects it.
 */
const onLeaderGone = (s: RaftState, io: RaftIO, { hastyStepMs, lease, rules }: Settings, peer: NodeId): void => {
  if (peer !== s.leader || s.role !== "follower" || hastyStepMs === null) return;
  if (!rules.mayHasten(lease !== null && s.isLoyal)) return;
  const { voters } = configurationOfServer(s);
  const own = voters.filter((node) => node !== peer).indexOf(io.self);
  if (own < 0) return;
  const place = defersToOthers(s) ? own + voters.length : own;
  io.mark("stands because the leader's session ended");
  s.isLoyal = false;
  io.timers.silence.cancel();
  io.timers.election.set({ from: place * hastyStepMs, to: (place + 0.5) * hastyStepMs });
};

const marks: readonly string[] = [
  "applies in more than one step",
  "cuts entries that conflict",
  "enters a joint configuration",
  "goes on with a snapshot where it stopped",
  "hands over",
  "hands over because its disk is full",
  "hears an answer to a question of its earlier life",
  "installs a snapshot",
  "leads on without disk space",
  "leads again, and hears an answer to its earlier term",
  "resigns, for it is no member any more",
  "sends a snapshot",
  "stands because the leader hands over",
  "stands because the leader's session ended",
  "steps down because its disk is stuck",
  "steps down without a quorum",
  "takes a configuration back",
];

const repairMarks: readonly string[] = [
  "hands over because its files are damaged",
  "has all committed entries again",
  "has damaged files",
  "has lost synced entries",
  "may have lost its last write",
  "replaces the damaged files of a follower",
];

/** A Raft server. */
export type Raft<Command, Chunk> = Module<RaftSpec<Command, Chunk>>;

/**
 * Raft: a log replicated on a majority of servers, with one leader at a time. It is safe even if the network loses,
 * delays, duplicates or reorders messages and servers crash and recover with their disks. It is live while a majority
 * is up and messages are timely. It runs on sessions, and only relies on being notified when a session ends: messages
 * may then be lost, and are sent again.
 *
 * Each part has its own file: election, replication (how a leader sends and counts entries), log acceptance (how a
 * follower stores them), commitment, read index, membership, leadership transfer, snapshots.
 *
 * Source: Ongaro and Ousterhout 2014, In Search of an Understandable Consensus Algorithm; Ongaro 2014, Consensus:
 * Bridging Theory and Practice.
 */
export const raft = <Command, Chunk>(options: RaftOptions<Command> = {}): Raft<Command, Chunk> => {
  const settings = settingsOf(options);
  const server: Module<RaftSpec<unknown, unknown>> = {
    name: "Raft",
    source: "Ongaro and Ousterhout 2014; Ongaro 2014",
    marks: settings.repairs === null ? marks : [...marks, ...repairMarks],
    ...(settings.repairs !== null && { keptTwice: ["termAndVote"] }),
    disk: {
      termAndVote: { term: 0, votedFor: null },
      entries: "log",
      snapshot: null,
      incoming: null,
      chunks: "log",
      files: hostFiles,
      loss: null,
      isBehind: false,
    },
    init: initialState,
    start: (s, io) => boot(s, io, settings),
    settled(s, io) {
      flush(s, io, settings);
      askLeader(s, io, settings);
    },
    idle: (s, io) => s.toAsk.length === 0 && hasNothingToSend(s, io, settings),
    upon: {
      request: {
        propose: (s, io, id, command) => propose(s, io, settings, id, command),
        read: (s, io, id) => read(s, io, settings, id),
        transferLeadership: (s, io, id, to) => transferLeadership(s, io, settings, id, to),
        diskSpace: (s, io, id, hasSpace) => onDiskSpace(s, io, settings, id, hasSpace),
        keepSpace: (s, _io, bytes) => keepSpace(s, bytes),
        changeMembers: (s, io, id, change) => changeMembers(s, io, settings, id, change),
        saveSnapshot: (s, io, index, number, chunk, isLast) =>
          saveSnapshot(s, io, settings, index, number, { chunk, isLast }),
        saveWithFiles: (s, io, index, number, chunk, files) =>
          saveSnapshot(s, io, settings, index, number, { chunk, isLast: true, files }),
        dropSnapshot,
        dropFiles,
        sweepFiles: (_s, io) => sweepFiles(io),
      },
      sessions: {
        deliver: (s, io, from, message) => receive(s, io, settings, from, message),
        opened(s, io, peer) {
          onSession(s, peer);
          hastenElection(s, io, settings, peer);
        },
        ended(s, io, peer) {
          onSession(s, peer);
          refuseAsked(s, io, peer);
          onLeaderGone(s, io, settings, peer);
        },
      },
      timer: {
        silence: (s, io) => missLeader(s, io, settings),
        election(s, io) {
          // A leadership transfer covers one election only. A further election must not override a lease of the next
          // leader.
          s.isTransfer = false;
          refuseReadsAhead(s, io);
          standForElection(s, io, settings);
        },
        heartbeat(s, io) {
          onHeartbeat(s, io, settings);
          repairFiles(s, io, settings);
          seekSpace(s, io, settings);
        },
        commit: onCommitPatience,
        quorum(s, io) {
          endIdleTransfers(s, io);
          noteBlocked(s);
          checkQuorum(s, io, settings);
        },
        transfer: giveUpTransfer,
        catchUp: giveUpChange,
        disk: (s, io) => leaveForDisk(s, io, settings),
        apply: (s, io) => handOn(s, io, settings),
        read: giveUpAsking,
      },
      durable: {
        stored: (s, io, term, index) => onStored(s, io, settings, term, index),
        saved: (_s, io, index) => io.up.snapshotSaved(index),
        unneeded: (_s, io, names) => removeFiles(io, names),
        repaired: onRepaired,
      },
    },
  };
  // Commands and chunks are opaque inside the protocol, which never inspects them.
  return server as unknown as Raft<Command, Chunk>;
};
