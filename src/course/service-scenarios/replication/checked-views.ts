import { equal } from "../../../model/index.ts";
import { rethrowFatal, thrownMessage } from "../../../service/replication/apply/call-machine.ts";
import type { Volume } from "../../../service/replication/files/volume.ts";
import {
  checkPlain,
  chunksOfView,
  type MachineOnVolume,
  MachineStateError,
  type Slicing,
  synchronous,
} from "../../../service/replication/state-machine.ts";
import { wrappedMachine, wrappedOnVolume } from "../../../service/replication/wrapped-machine.ts";

type Member = "slicing" | "checkpointing";

/** Any other error would count as one of `apply`. */
const inSnapshot = <T>(name: string, call: () => T): T => {
  try {
    return call();
  } catch (error) {
    rethrowFatal(name, error);
    throw new MachineStateError(`a snapshot of this state fails: ${thrownMessage(error)}`, { cause: error });
  }
};

/** Applies a command while a view is open. In a run, few commands happen to fall between two slices of a snapshot. */
export const applyBesideView = <State, Answer>(
  name: string,
  member: Member,
  slicing: Slicing<State>,
  state: State,
  apply: () => Answer,
): Answer => {
  const viewNow = (): State => inSnapshot(name, () => synchronous(`${member}.view`, slicing.view(state)));
  const chunksOf = (view: State): readonly unknown[] => inSnapshot(name, () => chunksOfView(slicing, view, member));
  // Each view is read once, as on a replica.
  const before = chunksOf(viewNow());
  for (const chunk of before) checkPlain(name, chunk, "chunk");
  const view = viewNow();
  const answer = apply();
  if (equal(before, chunksOf(view))) return answer;
  throw new MachineStateError(
    "this command changes a view that was taken before it, so a snapshot could contain later commands. " +
      `Let ${member}.view copy all that commands change`,
  );
};

type Build<State, Command, Answer, Query, Result> = (
  volume: Volume,
) => MachineOnVolume<State, Command, Answer, Query, Result>;

const writeAttempt = new Error("a slice for a check writes no files");

const refuseWrite = (): never => {
  throw writeAttempt;
};

const readOnly = (volume: Volume): Volume => ({
  read: (file, offset, length) => volume.read(file, offset, length),
  create: refuseWrite,
  append: refuseWrite,
  remove: refuseWrite,
});

/** The state machine on a volume, which applies each command beside a view of each kind. */
export const checkingViewsOn = <State, Command, Answer, Query, Result>(
  volume: Volume,
  build: Build<State, Command, Answer, Query, Result>,
): MachineOnVolume<State, Command, Answer, Query, Result> => {
  const own = build(volume);
  /** A check must leave the files as they are, so it ends a view at the first slice that writes. */
  const reading = (member: Member): Slicing<State> => {
    let reader: Slicing<State>;
    return {
      view: (state) => own[member].view(state),
      slice(view, cursor) {
        if (cursor === null) reader = build(readOnly(volume))[member];
        try {
          return reader.slice(view, cursor);
        } catch (error) {
          if (error !== writeAttempt) throw error;
          return { chunk: null, next: null };
        }
      },
      restore: refuseWrite,
    };
  };
  const besideView = (member: Member, state: State, apply: () => Answer): Answer =>
    applyBesideView(own.name, member, reading(member), state, apply);
  const apply: typeof own.apply = (state, command, turn) =>
    besideView("slicing", state, () => besideView("checkpointing", state, () => own.apply(state, command, turn)));
  return wrappedOnVolume(own, wrappedMachine(own, { apply }));
};
