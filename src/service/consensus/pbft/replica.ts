import { clone, hashPlain53, type Module, type NodeId, toHex53 } from "../../../model/index.ts";
import { receiveCheckpoint, receiveState, sendState } from "./checkpoints.ts";
import { isReplicaMessage, type ReplicaMessage } from "./messages.ts";
import {
  execute,
  isIdle,
  propose,
  receiveBatch,
  receiveCommit,
  receiveExecuted,
  receivePrePrepare,
  receivePrepare,
  receiveRequest,
} from "./normal-case.ts";
import type { PbftOptions } from "./options.ts";
import { mayHelp, receiveProgress, reportProgress, sendBatch } from "./progress.ts";
import {
  assertInvariants,
  isPending,
  type PbftIO,
  type PbftSpec,
  type PbftState,
  primaryOf,
  type Settings,
  timeRequests,
} from "./state.ts";
import { recover } from "./storage.ts";
import { changeView, receiveNewView, receiveViewChange } from "./view-change.ts";

/** Fills in the defaults, and derives f and the quorum size. */
export const settingsOf = <State, Operation, Result>(options: PbftOptions<State, Operation, Result>): Settings => {
  const { application, replicas, checkpointEvery = 100 } = options;
  const f = Math.floor((replicas.length - 1) / 3);
  return {
    requestTimeoutMs: 500,
    progressMs: 250,
    pipelineMax: 4,
    gatherMs: 0,
    clientsMax: 10_000,
    batchSizeMax: 1_000,
    digestOf: (value) => toHex53(hashPlain53(value)),
    isTransferable: () => true,
    ...(options as object),
    application: { save: clone, restore: clone, ...application } as unknown as Settings["application"],
    isKept: (options.isKept as Settings["isKept"] | undefined) ?? (() => true),
    sizeOf: (options.sizeOf as Settings["sizeOf"] | undefined) ?? (() => 1),
    replicas,
    f,
    // 2f + 1 of 3f + 1: any two quorums share f + 1 replicas, of which one is correct.
    quorum: Math.floor((replicas.length + f) / 2) + 1,
    checkpointEvery,
    windowSize: 2 * checkpointEvery,
  };
};

const newReplica = ({ application }: Settings): PbftState => ({
  view: 0,
  isInView: true,
  lastView: 0,
  newView: null,
  proposed: 0,
  lastBatch: 0,
  isGathering: false,
  executed: 0,
  replicated: { application: application.init(), replies: new Map(), forgotten: 0 },
  slots: new Map(),
  isTiming: false,
  timed: null,
  workingView: 0,
  idleReports: 0,
  isTimingView: false,
  waiting: new Map(),
  stable: { sequence: 0, digest: "" },
  proof: [],
  checkpoints: [],
  snapshots: [],
  viewChanges: [],
  reported: new Map(),
  helped: new Map(),
});

/** Dispatches a message from another replica. */
const receive = (s: PbftState, io: PbftIO, settings: Settings, from: NodeId, m: ReplicaMessage<unknown>): void => {
  switch (m.kind) {
    case "request":
      return receiveRequest(s, io, settings, m.request, from);
    case "pre-prepare":
      return receivePrePrepare(s, io, settings, m.order, m.batch);
    case "prepare":
      return receivePrepare(s, io, settings, m.order);
    case "commit":
      return receiveCommit(s, io, settings, from, m);
    case "executed":
      return receiveExecuted(s, io, settings, from, m);
    case "checkpoint":
      return receiveCheckpoint(s, io, settings, m.checkpoint);
    case "view-change":
      return receiveViewChange(s, io, settings, m.change);
    case "new-view":
      return receiveNewView(s, io, settings, m.newView);
    case "fetch-batch":
      return mayHelp(s, from) ? sendBatch(s, io, from, m.sequence, m.digest) : undefined;
    case "batch":
      return receiveBatch(s, io, settings, m.sequence, m.batch);
    case "fetch-state":
      return mayHelp(s, from) ? sendState(s, io, from, m.sequence) : undefined;
    case "state":
      receiveState(s, io, settings, m.sequence, m.snapshot);
      return execute(s, io, settings);
    case "progress":
      return mayHelp(s, from) ? receiveProgress(s, io, settings, from, m.progress) : undefined;
  }
};

/** A replica of a service on PBFT. */
export type PbftReplica<Operation, Result> = Module<PbftSpec<Operation, Result>>;

/** The module of a replica with these settings. */
export const replicaModule = <Operation, Result>(settings: Settings): PbftReplica<Operation, Result> => {
  const module: PbftReplica<unknown, unknown> = {
    name: "PBFT replica",
    source: "Castro and Liskov 1999, section 4",
    disk: { view: null, checkpoint: null, log: "log", unstable: "log" },
    init: () => newReplica(settings),
    start(s, io) {
      recover(s, io, settings);
      // A primary sends its orders before they are durable. After a restart it could assign the same number to another
      // batch, so it moves to the next view.
      if (!s.isInView) changeView(s, io, settings, s.view);
      else if (io.incarnation > 0 && primaryOf(settings, s.view) === io.self) changeView(s, io, settings, s.view + 1);
      timeRequests(s, io, settings);
      reportProgress(s, io, settings);
      assertInvariants(s);
    },
    settled: (s, io) => propose(s, io, settings),
    idle: (s, io) => isIdle(s, io, settings),
    upon: {
      request: {
        greet(s, io, connection, hello) {
          const { client, to } = hello.body;
          if (to === io.self && hello.signer === client && io.verify(hello))
            io.up.welcome(connection, client, s.executed);
          else io.note("refuses a client that is not who it says", client);
        },
        request: (s, io, request) => receiveRequest(s, io, settings, request, null),
        askStatus(s, io) {
          const { view, isInView, executed, stable, waiting, replicated } = s;
          const primary = primaryOf(settings, view);
          io.up.status(
            { view, isInView, primary, executed, stable: stable.sequence, waiting: waiting.size },
            replicated.application,
          );
        },
      },
      replicas: {
        deliver(s, io, from, m) {
          if (settings.replicas.includes(from) && isReplicaMessage(m)) receive(s, io, settings, from, m);
          else io.note("ignores an invalid message of a replica:", from);
          assertInvariants(s);
        },
      },
      timer: {
        suspect(s, io) {
          s.isTiming = false;
          if (isPending(s, settings)) changeView(s, io, settings, s.view + 1);
        },
        newView(s, io) {
          s.isTimingView = false;
          if (!s.isInView) changeView(s, io, settings, s.view + 1);
        },
        progress: (s, io) => reportProgress(s, io, settings),
        gather(s, io) {
          s.isGathering = false;
          s.lastBatch = 0;
          propose(s, io, settings);
        },
      },
    },
  };
  return module as unknown as PbftReplica<Operation, Result>;
};

/**
 * Practical Byzantine fault tolerance replicates a service over n ≥ 3f + 1 replicas, of which f may lie. The primary of
 * the current view assigns a sequence number to each batch of requests (pre-prepare). A batch is prepared once a quorum
 * has signed that assignment, and committed once a quorum knows that it is prepared. Any two quorums share a correct
 * replica, so no two batches are prepared under one number in one view. If the primary makes no progress, a quorum
 * moves to the next view, whose primary must order the prepared batches again under their old numbers.
 *
 * Source: Castro and Liskov 1999, Practical Byzantine Fault Tolerance, section 4.
 */
export const pbftReplica = <State, Operation, Result>(
  options: PbftOptions<State, Operation, Result>,
): PbftReplica<Operation, Result> => replicaModule(settingsOf(options));
