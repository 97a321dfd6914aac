import { MachineStateError, synchronous } from "../state-machine.ts";
import { attempt, sentences } from "./call-machine.ts";
import type { Host, HostIO, Settings } from "./host-options.ts";

/** The deadline of a state machine that has none. */
export const never: number = Number.MAX_SAFE_INTEGER;

/** Checks the result of `dueMs`. @throws MachineStateError. */
export const deadlineOf = (dueMs: unknown): number => {
  if (dueMs === undefined || dueMs === null || dueMs === Number.POSITIVE_INFINITY) return never;
  if (typeof dueMs === "number" && Number.isFinite(dueMs)) return Math.min(Math.max(0, dueMs), never);
  const found = typeof dueMs === "number" ? `${dueMs}` : `a value of type ${typeof dueMs}`;
  throw new MachineStateError(`dueMs must return a service time, or Infinity if nothing is due, but not ${found}`);
};

/** The alarms for the errors of `passTime` and `dueMs`, if they have any. */
export const timerAlarms = (name: string, passTimeError?: string, dueMsError?: string): string[] => {
  const failsIn = (member: string, why?: string) => why && `the machine "${name}" fails in ${member}: ${why}`;
  return [
    ...sentences(failsIn("passTime", passTimeError), "Deadlines may pass late or never"),
    ...sentences(failsIn("dueMs", dueMsError), "Deadlines may pass late"),
  ];
};

/** Calls `passTime`. If that throws, its changes stay and the entry is applied, at every replica and in every replay. */
export const passTime = (s: Host, settings: Settings): void => {
  const { machine } = settings;
  if (machine.passTime === undefined) return;
  const end = attempt(settings, () => synchronous("passTime", machine.passTime!(s.data, s.timeMs)));
  if (end.kind === "fault") s.passTimeFault = end.why;
  else if (s.passTimeFault !== undefined) delete s.passTimeFault;
};

/** Reports the next deadline. It only decides when an idle leader writes an entry. */
export const reportDeadline = (s: Host, io: HostIO, settings: Settings): void => {
  const { machine } = settings;
  if (s.transactions !== undefined) return io.up.due(s.transactions.dueMs);
  if (machine.dueMs === undefined) return;
  const end = attempt(settings, () => deadlineOf(machine.dueMs!(s.data)));
  if (end.kind === "fault") {
    s.dueMsFault = end.why;
    return io.up.due(never);
  }
  if (s.dueMsFault !== undefined) delete s.dueMsFault;
  // `passTime` has just failed at this deadline. It would fail again at each of the entries that the deadline causes.
  const isStuck = s.passTimeFault !== undefined && end.value <= s.timeMs;
  io.up.due(isStuck ? never : end.value);
};
