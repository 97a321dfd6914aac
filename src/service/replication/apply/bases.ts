/* The leader makes the slices of a base: from the frozen state, or from a copy of the state that `migrate` has changed. */
import { refusalOf } from "../../../model/index.ts";
import { unlocatedError } from "../../../model/plain/refusal.ts";
import type { Entry } from "../entry.ts";
import { initialStateOf, MachineStateError, synchronous } from "../state-machine.ts";
import { applyChanges, type Handles, noHandles } from "../transactions/changes.ts";
import { contentsOf, isContainer, kindOf } from "../transactions/containers.ts";
import { isComplete, type StateView, sliceOf, viewOf } from "../transactions/state-view.ts";
import { attempt, shortened } from "./call-machine.ts";
import type { Host, HostIO, Settings } from "./host-options.ts";
import type { Basing } from "./host-tasks.ts";

const uncheckedViewOf = (state: unknown): StateView => {
  if (!isContainer(state)) throw new MachineStateError("the state must be an object, an array, a Map or a Set");
  return viewOf(state, true);
};

const beginBasing = (s: Host, { machine }: Settings): Basing => {
  const { serial, version } = s.transactions!;
  const common = { after: serial, slices: 0 };
  if (version !== null)
    return { ...common, version: machine.version, view: viewOf(s.data as object), copy: noHandles() };
  return { ...common, version: s.restoredVersion ?? machine.version, view: uncheckedViewOf(s.data), copy: null };
};

const hasFormOf = (state: unknown, initial: object): boolean =>
  isContainer(state) &&
  kindOf(state) === kindOf(initial) &&
  (kindOf(initial) !== "object" || Object.keys(initial).every((key) => key in state));

/** An arrow function such as `(state) => state.tags.add("new")` returns a value that must not become the state. */
const migrated = ({ machine }: Settings, { found: [state], created }: Handles, from: number): unknown => {
  const kind = kindOf(state!)!;
  const before = contentsOf(state!, kind);
  const result = synchronous("migrate", machine.migrate!(state, from));
  if (result === undefined || result === state) return state;
  const after = contentsOf(state!, kind);
  const isUnchanged = after.length === before.length && after.every((part, at) => Object.is(part, before[at]));
  const isNew = !created.includes(result as object) && (isUnchanged || kind === "object");
  if (isNew && hasFormOf(result, initialStateOf(machine) as object)) return result;
  throw new MachineStateError(
    "it returns a value that is no new state of the form that `init` returns. If you change the state in place, return nothing",
  );
};

const copySlice = (s: Host, settings: Settings, basing: Basing, copy: Handles): void => {
  applyChanges(copy, sliceOf(basing.view));
  if (!isComplete(basing.view)) return;
  const run = (): unknown => migrated(settings, copy, s.transactions!.version!);
  basing.view = uncheckedViewOf(settings.supervisor === undefined ? run() : settings.supervisor.during(run));
  basing.copy = null;
};

const baseEntry = (basing: Basing, timeMs: number): Entry => {
  const { after, view, version } = basing;
  try {
    const changes = sliceOf(view);
    return { kind: "base", timeMs, after, number: basing.slices++, changes, version, isLast: isComplete(view) };
  } catch (error) {
    throw error === unlocatedError ? new MachineStateError(refusalOf(view.root, "state")) : error;
  }
};

/** The next slice, or null if there was other work to do first. A slice that the log has refused restarts the base. */
const nextSlice = (s: Host, settings: Settings, timeMs: number): Entry | null => {
  const { basing: last, transactions, base } = s;
  const continues = last?.after === transactions!.serial && (last.slices === 0 || last.slices === base?.slices);
  const basing = continues ? last : beginBasing(s, settings);
  s.basing = basing;
  if (basing.copy === null) return baseEntry(basing, timeMs);
  copySlice(s, settings, basing, basing.copy);
  return null;
};

const faultText = ({ transactions }: Host, { machine }: Settings, why: string): string =>
  transactions!.version === null
    ? `the state of the machine "${machine.name}" is not plain data: ${why}. Until a command has repaired that, commands are not transactions`
    : `the machine "${machine.name}" fails in migrate: ${why}. The state is unchanged, and no calls are served. Correct migrate, or start version ${transactions!.version} again`;

export const sliceBase = (s: Host, io: HostIO, settings: Settings, timeMs: number): void => {
  const end = attempt(settings, () => nextSlice(s, settings, timeMs));
  if (end.kind === "fault") s.baseFault = faultText(s, settings, shortened(end.why));
  if (end.kind === "fault" || (end.value?.kind === "base" && end.value.isLast)) delete s.basing;
  if (end.kind === "fault") io.up.baseFailed!();
  else io.up.baseSliced!(end.value);
};
