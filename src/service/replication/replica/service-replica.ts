import { hostFiles } from "../../../model/files/file-store.ts";
import type { Module } from "../../../model/index.ts";
import type { Refusal } from "../../consensus/raft/index.ts";
import { onAnswered, onBackPressure, onDue, onPart, resetWork, resumeAnswering } from "./answering.ts";
import { backupRequests, onBackupRead } from "./backups.ts";
import { onAppended, onApplied, onCommitted, proposeCommands } from "./commands.ts";
import { onBaseFailed, onBaseSliced, onDecided, onMode } from "./deciding.ts";
import { beginEpoch } from "./epochs.ts";
import { onProgressDue, reportProgress } from "./feeds.ts";
import { forwardingLimits, takeForwarded } from "./forwarding.ts";
import { onLeadership } from "./leadership.ts";
import { endApplied, endOperation, operate } from "./operations.ts";
import { refuseWaiting } from "./proposals.ts";
import { onReadReady, onReadRefused, requestReadIndex } from "./queries.ts";
import { onForwardMessage, onLeft, receive } from "./receive.ts";
import { checkSpace, hurry, onMeasured, watchSpace } from "./reclaiming.ts";
import { onRepairing } from "./repair.ts";
import {
  type Replica,
  type ReplicaIO,
  type ReplicaOptions,
  type ReplicaSpec,
  replicaRules,
  type Settings,
} from "./replica-options.ts";
import { newReplica } from "./replica-state.ts";
import { redirect } from "./replies.ts";
import { countTime } from "./service-time.ts";
import {
  countEntry,
  onRestored,
  onSliced,
  onSnapshotChunk,
  onSnapshotFailed,
  onSnapshotSaved,
  onUnusedFiles,
  openFiles,
  prepareStop,
  retrySnapshot,
  snapshotNow,
} from "./snapshots.ts";
import { onDiskSpace, onSpacePeer, onSpaceReport } from "./space.ts";
import { onCatchUpRead, retryCatchUp, watchStandstill } from "./standstill.ts";
import { onHashed, onPeerHash, reportStatus } from "./status.ts";
import { recordUrls } from "./url-records.ts";

/** Handles the log's refusal of a request: an operation, a proposal or a read. */
const onRefused = (s: Replica, io: ReplicaIO, id: number, reason: Refusal, leader: number | null): void => {
  if (id === s.epochRequest) s.epochRequest = 0;
  if (id === s.urlsProposal?.request) delete s.urlsProposal;
  if (id === s.spaceRequest) s.handsOver = false;
  // The refused request may have been the eviction of a session. Forget the pending evictions so that they can be
  // proposed again.
  else s.closing.clear();
  if (s.operating.has(id)) return endOperation(s, io, id, reason, leader);
  onBackupRead(s, io, id, false);
  onCatchUpRead(s, io, id, false);
  const waiting = s.proposed.get(id);
  const why = reason === "overloaded" ? "overloaded" : "not leader";
  if (waiting !== undefined) {
    s.proposed.delete(id);
    return refuseWaiting(s, io, waiting, why, leader);
  }
  onReadRefused(s, io, id, why, leader);
};

const onEntryAppended = (s: Replica, _io: ReplicaIO, id: number, index: number, term: number): void => {
  const operation = s.operating.get(id);
  if (operation === undefined) onAppended(s, id, index, term);
  else operation.index = index;
};

const onRead = (s: Replica, io: ReplicaIO, id: number): void => {
  onReadReady(s, io, id);
  onBackupRead(s, io, id, true);
  onCatchUpRead(s, io, id, true);
};

type Handlers = Module<ReplicaSpec<unknown, unknown, unknown, unknown>>["upon"];

const machineHandlers = (settings: Settings): Handlers["machine"] => ({
  applied(s, io, index, entry, end) {
    onApplied(s, io, settings, index, entry, end);
    endApplied(s, io, index);
    countEntry(s, io, settings, index, entry);
  },
  decided: (s, io, entry, delaysQueries) => onDecided(s, io, settings, entry, delaysQueries),
  baseSliced: onBaseSliced,
  baseFailed: onBaseFailed,
  mode: (s, io, mode) => onMode(s, io, settings, mode),
  hashed: onHashed,
  hashNow: (s, io, index, hash, size, alarm) => reportStatus(s, io, settings, index, hash, size, alarm),
  addresses: (_s, io, addresses) => io.up.addresses(addresses),
  due(s, _io, timeMs) {
    s.dueMs = timeMs;
  },
  answered: (s, io, first, index, answers, work) => onAnswered(s, io, settings, first, index, answers, work),
  woken: onDue,
  further: (s, io, id, index, answer, work) => onPart(s, io, settings, id, index, answer, work),
  position: (s, io, position, clients) => reportProgress(s, io, settings, position, clients),
  sliced: (s, io, index, number, chunk, isLast) => onSliced(s, io, settings, index, number, chunk, isLast),
  slicedWithFiles: (s, io, index, number, chunk, files) => onSliced(s, io, settings, index, number, chunk, true, files),
  snapshotFailed: onSnapshotFailed,
  unusedFiles: onUnusedFiles,
  measured: (s, io, measure) => onMeasured(s, io, settings, measure),
  restored: onRestored,
  backedUp: (_s, io, id, step) => io.up.backedUp!(id, step),
});

const marks: readonly string[] = ["a batch of commands", "a batch of queries", "a forwarded request", "a snapshot"];

/**
 * A replica of a service, on top of a replicated log. The leader appends the clients' commands to the log, and replies
 * once they are applied. Followers redirect clients to the leader. A linearizable query waits until the state has
 * reached a read index from the log. A serializable query is answered from the local state. Replicas exchange hashes of
 * their states to detect divergence. This module stores nothing: after a crash the log replays its last snapshot and
 * the entries after it.
 *
 * Source: Ongaro 2014, Consensus: Bridging Theory and Practice, chapter 6.
 */
export const serviceReplica = <Command, Answer, Query, Result>(
  options: ReplicaOptions,
): Module<ReplicaSpec<Command, Answer, Query, Result>> => {
  const settings: Settings = {
    forwarding: forwardingLimits,
    holdMs: 1_000,
    ...options,
    rules: { ...replicaRules, ...options.rules },
  };
  const { transactions } = settings;
  const replica: Module<ReplicaSpec<unknown, unknown, unknown, unknown>> = {
    name: "replica of a service",
    source: "Ongaro 2014, chapter 6",
    marks: transactions === undefined ? marks : [...marks, "a decision that leaves commands out"],
    init: newReplica,
    disk: { files: hostFiles },
    start(s, io) {
      if (settings.keepsFiles) openFiles(io);
      watchSpace(s, io, settings);
    },
    settled(s, io) {
      proposeCommands(s, io, settings);
      requestReadIndex(s, io);
      watchStandstill(s, io);
      resetWork(s);
    },
    upon: {
      request: {
        receive: (s, io, client, message, principal) => receive(s, io, settings, client, message, principal),
        left: onLeft,
        keepsUp: onBackPressure,
        askStatus: (_s, io) => io.machine.askHash(),
        takeCommands: (s, io, takes) => onDiskSpace(s, io, settings, takes),
        freeSpace: (s, io) => hurry(s, io, settings),
        learnFeatures(s, _io, peer, features) {
          s.features.set(peer, features);
        },
        operate: (s, io, id, operation) => operate(s, io, settings, id, operation),
        prepareStop: (s, io) => prepareStop(s, io, settings),
        ...backupRequests,
      },
      log: {
        appended: onEntryAppended,
        refused: onRefused,
        committed: onCommitted,
        readReady: onRead,
        leadership: (s, io, role, term, leader) => onLeadership(s, io, settings, role, term, leader),
        restored: onSnapshotChunk,
        restoredWithFiles: (s, io, index, chunk, isLast, files) =>
          onSnapshotChunk(s, io, index, 0, chunk, isLast, files),
        snapshotSaved: onSnapshotSaved,
        snapshotWanted: (s, io) => snapshotNow(s, io, settings),
        repairing: onRepairing,
        entriesLost: (_s, io, follower) => io.up.entriesLost?.(follower),
        fallsBehind(s, _io, isBehind) {
          if (s.space !== undefined) s.space.isBehind = isBehind;
        },
        membership(s, _io, configuration) {
          s.configuration = configuration;
        },
        membersChanged: (s, io, id) => endOperation(s, io, id, null),
      },
      machine: machineHandlers(settings),
      peers: { deliver: onPeerHash },
      forwards: {
        opened(s, io, peer) {
          io.forwards.send(peer, { kind: "ready", ...(transactions && { version: transactions.version }) });
          onSpacePeer(s, io, peer);
        },
        ended(s, io, peer) {
          s.forwarding.ready = s.forwarding.ready.filter((other) => other !== peer);
          redirect(s, io, takeForwarded(s.forwarding, peer));
          onSpaceReport(s, io, settings, peer, null);
        },
        deliver: (s, io, peer, message) => onForwardMessage(s, io, settings, peer, message),
      },
      timer: {
        count(s, io) {
          // The log may have refused the epoch at the election, for example because its tail was full.
          beginEpoch(s, io, settings);
          recordUrls(s, io);
          countTime(s, io, settings);
        },
        slice: (_s, io) => io.machine.slice(),
        base: (s, io) => io.machine.sliceBase!(s.timeMs),
        retrySnapshot: (s, io) => retrySnapshot(s, io, settings),
        space: (s, io) => checkSpace(s, io, settings),
        serve: resumeAnswering,
        catchUp: retryCatchUp,
        part: (s, io, id) => onDue(s, io, [id]),
        progress: (s, io) => onProgressDue(s, io, settings),
      },
      durable: { chunk: (_s, io) => io.machine.slice() },
    },
  };
  return replica as unknown as Module<ReplicaSpec<Command, Answer, Query, Result>>;
};
