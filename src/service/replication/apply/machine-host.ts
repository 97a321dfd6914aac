import { hostFiles } from "../../../model/files/file-store.ts";
import { assert, type Module } from "../../../model/index.ts";
import { hashOrFault, initialStateOf, type StateMachine, slicingOf } from "../state-machine.ts";
import { stopsOnFault } from "../stops-on-fault.ts";
import { runsInTransactions } from "../transactions/decision.ts";
import { answerFurther, answerQueries } from "./answers.ts";
import { apply, resumeApplying } from "./apply.ts";
import { beginBackup, continueBackup, endBackup } from "./backups.ts";
import { sliceBase } from "./bases.ts";
import { decide } from "./decide.ts";
import { withDeferral } from "./deferral.ts";
import { dropHeld, noHeldQueries } from "./held-queries.ts";
import {
  type Host,
  type HostIO,
  type HostSpec,
  hostRules,
  isDecided,
  type MachineHostOptions,
  type Settings,
} from "./host-options.ts";
import { maintain, maintainSoon, measure, newTable, reportUnusedFiles, settingsOn } from "./hosted-files.ts";
import { beginSnapshot, restoreChunk, sliceSnapshot } from "./snapshots.ts";
import { continueHashing, reportState } from "./state-report.ts";

const marks: readonly string[] = [
  "a command comes again",
  "a command of an expired session",
  "a restored snapshot",
  "a session expires",
  "an answer in parts",
];

/** Replaces the initial state in memory by one on files, if the state machine and the host can keep them. */
const moveToFiles = (s: Host, io: HostIO, settings: Settings): void => {
  assert(s.index === 0 && s.table === undefined, "files are opened once, before the first entry");
  if (settings.onVolume === undefined || io.disk.files.value === null) return;
  s.table = newTable(s, io);
  const { machine } = settingsOn(io, settings, s.table);
  s.data = initialStateOf(machine);
  s.lastHash = { index: 0, hash: hashOrFault(machine, s.data) };
};

const handlersOf = (settings: Settings): Module<HostSpec<unknown, unknown, unknown, unknown>>["upon"] => {
  const of = (s: Host, io: HostIO): Settings => settingsOn(io, settings, s.table);
  // A transaction calls the supervisor itself.
  const supervised = (s: Host, run: () => void): void =>
    settings.supervisor === undefined || isDecided(s) ? run() : settings.supervisor.during(run);
  return {
    request: {
      apply(s, io, index, entry) {
        supervised(s, () => apply(s, io, of(s, io), index, entry));
        if (s.table !== undefined) maintainSoon(s, io, of(s, io));
      },
      decide: (s, io, batch) => decide(s, io, settings, batch),
      sliceBase: (s, io, timeMs) => sliceBase(s, io, settings, timeMs),
      openFiles: (s, io) => moveToFiles(s, io, settings),
      query: (s, io, first, queries, workMax, follows) =>
        supervised(s, () => answerQueries(s, io, of(s, io), first, queries, workMax, follows)),
      queryFor: (s, io, first, queries, workMax, { follows, principal }) =>
        supervised(s, () => answerQueries(s, io, of(s, io), first, queries, workMax, follows, principal)),
      askPosition: (s, io, clients) => io.up.position!(of(s, io).machine.polling?.position(s.data) ?? 0, clients),
      more: (s, io, id, principal) => supervised(s, () => answerFurther(s, io, of(s, io), id, principal)),
      drop(s, _io, id) {
        s.answering.delete(id);
        s.live?.delete(id);
        dropHeld(s.held, id);
        if (s.followed !== undefined) dropHeld(s.followed, id);
      },
      askHash: (s, io) => reportState(s, io, of(s, io)),
      snapshot: (s, io, mayBeCheckpoint = false) => beginSnapshot(s, io, of(s, io), mayBeCheckpoint),
      slice: (s, io) => sliceSnapshot(s, io, of(s, io)),
      dropSnapshot(s) {
        s.taking = null;
      },
      measure: (s, io) => io.up.measured!(measure(s, io, of(s, io))),
      beginBackup: (s, io, id, principal) => beginBackup(s, io, of(s, io), id, principal),
      continueBackup: (s, io, id) => continueBackup(s, io, settings, id),
      endBackup: (s, _io, id) => endBackup(s, id),
      restore: (s, io, index, _number, chunk, isLast) => restoreChunk(s, io, of(s, io), index, chunk, isLast),
      restoreWithFiles: (s, io, index, header, files) => restoreChunk(s, io, of(s, io), index, header, false, files),
    },
    timer: {
      slice: (s, io) => sliceSnapshot(s, io, of(s, io)),
      hash: continueHashing,
      maintain: (s, io) => maintain(s, io, of(s, io)),
      proceed: (s, io) => resumeApplying(s, io, of(s, io)),
    },
  };
};

/**
 * Applies the entries of a log to a state machine. A retried command may be in the log several times. Only its first
 * copy is applied, and the others get the answer that the session has cached. Sessions expire by the time in the log,
 * so they expire between the same two entries at every replica.
 *
 * Source: Schneider 1990; Ongaro 2014, Consensus: Bridging Theory and Practice, section 6.3.
 */
export const machineHost = <State, Command, Answer, Query, Result>(
  hosted: StateMachine<State, Command, Answer, Query, Result>,
  { limits, hashEvery, supervisor, rules = {} }: MachineHostOptions,
): Module<HostSpec<State, Answer, Query, Result>> => {
  const machine = hosted as unknown as Settings["machine"];
  const settings: Settings = {
    machine,
    slicing: slicingOf(machine),
    onVolume: machine.onVolume?.bind(machine),
    stopsOnFault: stopsOnFault(machine),
    isTransactional: runsInTransactions(machine),
    code: { version: machine.version, migrates: machine.migrate !== undefined },
    limits,
    hashEvery,
    supervisor,
    rules: { ...hostRules, ...rules },
  };
  const host: Module<HostSpec<unknown, unknown, unknown, unknown>> = {
    name: "machine host",
    source: "Schneider 1990; Ongaro 2014, 6.3",
    marks: settings.isTransactional ? [...marks, "a base"] : marks,
    init: () => ({
      data: initialStateOf(machine),
      sessions: new Map(),
      addresses: new Map(),
      timeMs: 0,
      timeline: null,
      index: 0,
      lastHash: null,
      taking: null,
      incoming: null,
      answering: new Map(),
      held: noHeldQueries(),
    }),
    ...(settings.onVolume && {
      disk: { files: hostFiles },
      whenever: reportUnusedFiles,
    }),
    upon: settings.onVolume ? withDeferral(handlersOf(settings)) : handlersOf(settings),
  };
  return host as unknown as Module<HostSpec<State, Answer, Query, Result>>;
};
