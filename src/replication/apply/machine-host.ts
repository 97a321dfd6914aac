import type { Module } from "../../model/index.ts";
import { hashOrFault, type StateMachine, sizeOrNull, slicingOf } from "../state-machine.ts";
import { answerFurther, answerQueries } from "./answers.ts";
import { apply } from "./apply.ts";
import { dropHeld, noHeldQueries } from "./held-queries.ts";
import { type HostSpec, hostRules, type MachineHostOptions, type Settings } from "./host-options.ts";
import { beginSnapshot, restoreChunk, sliceSnapshot } from "./snapshots.ts";

const marks: readonly string[] = [
  "a command comes again",
  "a command of an expired session",
  "a restored snapshot",
  "a session expires",
  "an answer in parts",
];

/**
 * Applies the entries of a log to a state machine. A retried command may be in the log several times. Only its first
 * copy is applied, and the others get the answer that the session has cached. Sessions expire by the time in the log,
 * so they expire between the same two entries at every replica.
 *
 * Source: Schneider 1990; Ongaro 2014, Consensus: Bridging Theory and Practice, section 6.3.
 */
export const machineHost = <State, Command, Answer, Query, Result>(
  hosted: StateMachine<State, Command, Answer, Query, Result>,
  { limits, hashEvery, rules = {} }: MachineHostOptions,
): Module<HostSpec<State, Answer, Query, Result>> => {
  const machine = hosted as unknown as Settings["machine"];
  const settings: Settings = {
    machine,
    slicing: slicingOf(machine),
    limits,
    hashEvery,
    rules: { ...hostRules, ...rules },
  };
  const host: Module<HostSpec<unknown, unknown, unknown, unknown>> = {
    name: "machine host",
    source: "Schneider 1990; Ongaro 2014, 6.3",
    marks,
    init: () => ({
      data: machine.init(),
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
    upon: {
      request: {
        apply: (s, io, index, entry) => apply(s, io, settings, index, entry),
        query: (s, io, first, queries, workMax) => answerQueries(s, io, settings, first, queries, workMax),
        more: (s, io, id) => answerFurther(s, io, settings, id),
        drop(s, _io, id) {
          s.answering.delete(id);
          dropHeld(s.held, id);
        },
        askHash(s, io) {
          if (s.lastHash?.index !== s.index) s.lastHash = { index: s.index, hash: hashOrFault(machine, s.data) };
          io.up.hashNow(s.index, s.lastHash.hash, sizeOrNull(machine, s.data));
        },
        snapshot: (s) => beginSnapshot(s, settings),
        slice: (s, io) => sliceSnapshot(s, io, settings),
        restore: (s, io, index, _number, chunk, isLast) => restoreChunk(s, io, settings, index, chunk, isLast),
      },
    },
  };
  return host as unknown as Module<HostSpec<State, Answer, Query, Result>>;
};
