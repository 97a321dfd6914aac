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

const sentences = (cause: string | null, effect: string): readonly string[] =>
  cause === null ? [] : [`${cause.length > causeLengthMax ? `${cause.slice(0, causeLengthMax)}…` : cause}. ${effect}`];

const alarmOf = ({ savingFault, passTimeFault, dueMsFault, lastHash }: Host, name: string): string | undefined => {
  // A state that can't be saved often can't be hashed either, for the same reason.
  const hashFault = savingFault === undefined ? lastHash!.hash.fault : null;
  const failsIn = (member: string, why: string | undefined) =>
    why === undefined ? null : `the machine "${name}" fails in ${member}: ${why}`;
  const alarms = [
    sentences(savingFault ?? null, "Until that is repaired, there are no snapshots or backups, and the log grows"),
    sentences(failsIn("passTime", passTimeFault), "Deadlines may pass late or never"),
    sentences(failsIn("dueMs", dueMsFault), "Deadlines may pass late"),
    sentences(hashFault, "The replicas can't compare their states"),
  ].flat();
  return alarms.length === 0 ? undefined : alarms.join(". Also, ");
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
