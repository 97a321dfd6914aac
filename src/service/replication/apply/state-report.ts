/* What the status and the peers learn about the state. Neither may cost more because the state is large. */
import { hashPlain53 } from "../../../model/index.ts";
import { hashOf, hashOrFault, type StateHash, type StateSize, sizeOrNull, wholeStateFault } from "../state-machine.ts";
import { contentsOf, isContainer, kindOf, sizeOf } from "../transactions/containers.ts";
import { understands } from "../transactions/decision.ts";
import { isComplete, sliceOf, viewOf } from "../transactions/state-view.ts";
import { Transaction } from "../transactions/transaction.ts";
import { attempt, sentences } from "./call-machine.ts";
import { type Host, type HostIO, isDecided, type Settings } from "./host-options.ts";
import type { Hashing } from "./host-tasks.ts";
import { timerAlarms } from "./machine-timers.ts";

const beginHashing = ({ index, data }: Host): Hashing => ({ index, view: viewOf(data as object), hash: 0 });

/** Returns whether the hash is complete. */
const hashSlice = (hashing: Hashing): boolean => {
  hashing.hash = hashPlain53([hashing.hash, sliceOf(hashing.view)]);
  return isComplete(hashing.view);
};

const publishHash = (s: Host, io: HostIO, index: number, hash: number): void => {
  s.lastHash = { index, hash: { hash, fault: null } };
  io.up.hashed(index, hash);
};

export const continueHashing = (s: Host, io: HostIO): void => {
  const { hashing } = s;
  if (hashing === undefined) return;
  if (!hashSlice(hashing)) return io.timers.hash.set(0);
  delete s.hashing;
  publishHash(s, io, hashing.index, hashing.hash);
};

/** Reports the hash for comparison with the peers. A state that can't be hashed has none, and the status says why. */
export const reportHash = (s: Host, io: HostIO, settings: Settings): void => {
  if (s.transactions === undefined) {
    const end = attempt(settings, () => hashOf(settings.machine, s.data));
    if (end.kind === "value") publishHash(s, io, s.index, end.value);
    else s.lastHash = { index: s.index, hash: hashOrFault(settings.machine, s.data) };
  } else if (isDecided(s) && s.hashing === undefined) {
    s.hashing = beginHashing(s);
    continueHashing(s, io);
  }
};

/** A status may read a state of this many values, which takes about a millisecond. */
const smallValuesMax = 4_000;
/** This many letters or bytes count as one value. */
const lettersPerValue = 64;

const weightOf = (value: unknown): number => {
  if (typeof value === "string") return value.length / lettersPerValue;
  const kind = isContainer(value) ? kindOf(value) : undefined;
  if (kind === undefined) return 0;
  return sizeOf(value as object, kind) / (kind === "bytes" ? lettersPerValue : 1);
};

/** Stops reading as soon as the answer is known. */
const isSmall = (state: unknown): boolean => {
  const unread = [state];
  const seen = new Set<unknown>();
  for (let left = smallValuesMax; unread.length > 0;) {
    const value = unread.pop();
    if (seen.has(value)) continue;
    left -= weightOf(value);
    if (left < 0) return false;
    const kind = isContainer(value) ? kindOf(value) : undefined;
    if (kind === undefined || kind === "bytes") continue;
    seen.add(value);
    unread.push(...contentsOf(value as object, kind));
  }
  return true;
};

const hashNow = (s: Host, { machine }: Settings): StateHash => {
  if (!isDecided(s)) return hashOrFault(machine, s.data);
  const hashing = beginHashing(s);
  while (!hashSlice(hashing));
  return { hash: hashing.hash, fault: null };
};

/** Checks a state without `slicing` directly, so that the alarm doesn't wait for a snapshot to begin or to end. */
const checkWholeState = (s: Host, settings: Settings): void => {
  const { machine } = settings;
  // Even reading a value may throw, if it is a revoked proxy.
  const end = attempt(settings, () => wholeStateFault(machine.name, s.data));
  const fault =
    end.kind === "value" ? end.value : `the state of the machine "${machine.name}" is unreadable: ${end.why}`;
  if (fault === undefined) delete s.savingFault;
  else s.savingFault = fault;
};

/** A custom `hash` is meant to be cheap. For a large state without one, the status shows the last periodic hash. */
const refreshHash = (s: Host, settings: Settings): void => {
  const { slicing, hash } = settings.machine;
  const hasOwnHash = hash !== undefined && !isDecided(s);
  const needsSize = !hasOwnHash || slicing === undefined;
  const measured = needsSize ? attempt(settings, () => isSmall(s.data)) : null;
  const mayRead = measured !== null && (measured.kind === "fault" || measured.value);
  if (hasOwnHash || mayRead) s.lastHash = { index: s.index, hash: hashNow(s, settings) };
  if (mayRead && slicing === undefined && !isDecided(s)) checkWholeState(s, settings);
};

const alarmOf = (s: Host, name: string): string | undefined => {
  const { savingFault, baseFault, passTimeFault, dueMsFault, lastHash, transactions } = s;
  // A state that can't be saved often can't be hashed either, for the same reason.
  const hashFault = savingFault === undefined ? (lastHash?.hash.fault ?? undefined) : undefined;
  const alarms = [
    sentences(savingFault, "Until that is repaired, there are no snapshots or backups, and the log grows"),
    savingFault === undefined ? (baseFault ?? []) : [],
    transactions?.fault ?? [],
    timerAlarms(name, passTimeFault, dueMsFault),
    sentences(hashFault, "The replicas can't compare their states"),
  ].flat();
  return alarms.length === 0 ? undefined : alarms.join(". Also, ");
};

/** Null if the state machine has no `size`, or can't run it on this state. */
export const sizeOfState = (s: Host, { machine, code, supervisor }: Settings): StateSize | null => {
  if (machine.size === undefined) return null;
  if (s.transactions === undefined) return sizeOrNull(machine, s.data);
  if (!isDecided(s) || !understands(code, s.transactions.version!)) return null;
  return Transaction.run(s.data, supervisor, (transaction) => sizeOrNull(machine, transaction.lend()));
};

const unknownHash: StateHash = { hash: null, fault: null };

/** Reports what the status says about the state: its hash, its size, and the alarm, if any. */
export const reportState = (s: Host, io: HostIO, settings: Settings): void => {
  // While an entry is paused, the state can't be hashed and the status must not wait. So use the last hash.
  const isPaused = s.lastHash !== null && s.applying !== undefined;
  if (!isPaused && s.reportedAt !== s.index) {
    s.reportedAt = s.index;
    refreshHash(s, settings);
  }
  const { index, hash } = s.lastHash ?? { index: 0, hash: unknownHash };
  const size = sizeOfState(s, settings);
  const alarm = alarmOf(s, settings.machine.name);
  if (alarm === undefined) io.up.hashNow(index, hash, size);
  else io.up.hashNow(index, hash, size, alarm);
};
