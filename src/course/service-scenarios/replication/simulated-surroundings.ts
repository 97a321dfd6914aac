/*
 * A state machine that runs in transactions may read clocks and draw random values. In a simulation these depend only on
 * the call, so that a run can be repeated, and a property can run the same call again.
 */
import { hashPlain, hashWord } from "../../../model/index.ts";
import { type StandIns, withStandIns } from "../../../model/runtime/stand-ins.ts";
import { MachineStateError, type StateMachine } from "../../../service/replication/state-machine.ts";
import { wrappedMachine } from "../../../service/replication/wrapped-machine.ts";

/** The time of day at service time 0: the start of the year 2030. */
const startMs = 1_893_456_000_000;
const wordValues = 0x1_0000_0000;

const uuidOf = (bytes: Uint8Array): string => {
  bytes[6] = 0x40 | (bytes[6]! & 0x0f);
  bytes[8] = 0x80 | (bytes[8]! & 0x3f);
  const hex = [...bytes].map((byte) => byte.toString(16).padStart(2, "0")).join("");
  return hex.replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
};

const standInsOf = (call: readonly unknown[], timeMs: number): StandIns => {
  let word = hashPlain(0, call);
  const random = (): number => {
    word = hashWord(word, word >>> 15);
    return (word >>> 0) / wordValues;
  };
  const fill = <View extends ArrayBufferView>(view: View): View => {
    const bytes = new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
    for (let at = 0; at < bytes.length; at++) bytes[at] = random() * 256;
    return view;
  };
  return {
    nowMs: () => startMs + timeMs,
    elapsedMs: () => timeMs,
    random,
    fill,
    uuid: () => uuidOf(fill(new Uint8Array(16))),
  };
};

const simulated = <T>(member: string, call: readonly unknown[], timeMs: number, run: () => T): T => {
  const { value, promises } = withStandIns(standInsOf([member, ...call], timeMs), run);
  if (promises === 0) return value;
  throw new MachineStateError(
    `${member} makes a promise, for example by calling an async function. If it is rejected, a replica only logs that, and what it changes later is lost. Record such work in the state, and let a client do it`,
  );
};

/** A query has no turn, so its clock stands at the start of the run. */
export const withSimulatedSurroundings = <State, Command, Answer, Query, Result>(
  machine: StateMachine<State, Command, Answer, Query, Result>,
): StateMachine<State, Command, Answer, Query, Result> => {
  const { passTime, dueMs, migrate, policy } = machine;
  return wrappedMachine(machine, {
    init: () => simulated("init", [], 0, () => machine.init()),
    apply: (state, command, turn) =>
      simulated("apply", [turn.index, turn.place], turn.timeMs, () => machine.apply(state, command, turn)),
    query: (state, query) => simulated("query", [], 0, () => machine.query(state, query)),
    ...(passTime && {
      passTime: (state, timeMs) => simulated("passTime", [timeMs], timeMs, () => machine.passTime!(state, timeMs)),
    }),
    ...(dueMs && { dueMs: (state) => simulated("dueMs", [], 0, () => machine.dueMs!(state)) }),
    ...(migrate && { migrate: (state, from) => simulated("migrate", [], 0, () => machine.migrate!(state, from)) }),
    ...(policy && {
      policy: {
        propose: (replica) => policy.propose(replica),
        adopt: (state, adopted, timeMs) =>
          simulated("policy.adopt", [timeMs], timeMs, () => policy.adopt(state, adopted, timeMs)),
      },
    }),
  });
};
