import { hashOf, hashOrFault, sizeOrNull, wholeStateFault } from "../state-machine.ts";
import { attempt } from "./call-machine.ts";
import type { Host, HostIO, Settings } from "./host-options.ts";

/** Reports the hash for comparison with the peers. A state that can't be hashed has none, and the status says why. */
export const reportHash = (s: Host, io: HostIO, settings: Settings): void => {
  const end = attempt(settings, () => hashOf(settings.machine, s.data));
  if (end.kind === "value") io.up.hashed(s.index, end.value);
};

/**
 * Checks a state without `slicing` directly, so that the alarm doesn't wait for a snapshot to begin or to end. But a
 * custom `hash` suggests that the state is too large to read for every status, so then only a raised alarm is checked.
 */
const checkWholeState = (s: Host, settings: Settings): void => {
  const { machine } = settings;
  if (machine.slicing !== undefined) return;
  if (machine.hash !== undefined && s.savingFault === undefined) return;
  // Even reading a value may throw, if it is a revoked proxy.
  const end = attempt(settings, () => wholeStateFault(machine.name, s.data));
  const fault =
    end.kind === "value" ? end.value : `the state of the machine "${machine.name}" is unreadable: ${end.why}`;
  if (fault === undefined) delete s.savingFault;
  else s.savingFault = fault;
};

/** A path or an error may quote a long text from a client. */
const causeLengthMax = 500;

const sentences = (cause: string, effect: string): string =>
  `${cause.length > causeLengthMax ? `${cause.slice(0, causeLengthMax)}…` : cause}. ${effect}`;

const alarmOf = ({ savingFault, passTimeFault, dueMsFault, lastHash }: Host, name: string): string | undefined => {
  const hashFault = lastHash!.hash.fault;
  if (savingFault !== undefined)
    return sentences(savingFault, "Until that is repaired, there are no snapshots or backups, and the log grows");
  if (passTimeFault !== undefined)
    return sentences(`the machine "${name}" fails in passTime: ${passTimeFault}`, "Deadlines may pass late or never");
  if (dueMsFault !== undefined)
    return sentences(`the machine "${name}" fails in dueMs: ${dueMsFault}`, "Deadlines may pass late");
  return hashFault === null ? undefined : sentences(hashFault, "The replicas can't compare their states");
};

/** Reports what the status says about the state: its hash, its size, and the alarm, if any. */
export const reportState = (s: Host, io: HostIO, settings: Settings): void => {
  const { machine } = settings;
  // While an entry is paused, the state can't be hashed and the status must not wait. So use the last hash.
  const isUsable = s.lastHash !== null && (s.lastHash.index === s.index || s.applying !== undefined);
  if (!isUsable) {
    s.lastHash = { index: s.index, hash: hashOrFault(machine, s.data) };
    checkWholeState(s, settings);
  }
  const { index, hash } = s.lastHash!;
  const size = sizeOrNull(machine, s.data);
  const alarm = alarmOf(s, machine.name);
  if (alarm === undefined) io.up.hashNow(index, hash, size);
  else io.up.hashNow(index, hash, size, alarm);
};
