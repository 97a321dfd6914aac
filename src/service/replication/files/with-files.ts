import { extended, type GrowingBytes, noBytes, sliceOfBytes } from "../../../model/files/growing-bytes.ts";
import { copyInitial } from "../../../model/plain/copy-initial.ts";
import { newMeter } from "../apply/work.ts";
import { checkMachine } from "../check-machine.ts";
import { initialStateOf, type MachineOnVolume, type Slicing, type StateMachine } from "../state-machine.ts";
import { wrappedMachine } from "../wrapped-machine.ts";
import { checkRange, noSuchFile } from "./file-table.ts";
import type { Volume } from "./volume.ts";

interface FilesInMemory {
  lastFile: number;
  readonly contents: Map<number, GrowingBytes>;
}

/** The field in which a state holds its files if the host provides none. */
const field = "files in memory";

const noFiles = (): FilesInMemory => ({ lastFile: 0, contents: new Map() });
const filesOf = (state: object): FilesInMemory => (state as { readonly [field]: FilesInMemory })[field];
const holding = <State extends object>(state: State, files: FilesInMemory): State =>
  Object.assign(state, { [field]: files });

const volumeIn = (files: FilesInMemory): Volume => {
  const contentOf = (file: number): GrowingBytes => {
    const content = files.contents.get(file);
    if (content === undefined) throw noSuchFile(file);
    return content;
  };
  return {
    create() {
      files.contents.set(++files.lastFile, noBytes());
      return files.lastFile;
    },
    append(file, bytes) {
      const content = contentOf(file);
      files.contents.set(file, extended(content, bytes));
      return content.length;
    },
    read(file, offset, length) {
      checkRange(file, contentOf(file).length, offset, length);
      return sliceOfBytes(contentOf(file), offset, length);
    },
    remove(file) {
      if (!files.contents.delete(file)) throw noSuchFile(file);
    },
  };
};

export const emptyVolume = (): Volume => volumeIn(noFiles());

/** The files of a state that `withFiles` keeps in memory. */
export const volumeInMemory = (state: object): Volume => volumeIn(filesOf(state));

const slicingInMemory = <State extends object>(slicingOf: (state: State) => Slicing<State>): Slicing<State> => ({
  view(state) {
    const { lastFile, contents } = filesOf(state);
    const fixed = [...contents].map(
      ([file, { bytes, length }]) => [file, { bytes: bytes.subarray(0, length), length }] as const,
    );
    return holding(slicingOf(state).view(state), { lastFile, contents: new Map(fixed) });
  },
  slice: (view, cursor) => slicingOf(view).slice(view, cursor),
  restore: (state, chunk, version) => holding(slicingOf(state).restore(state, chunk, version), filesOf(state)),
});

/**
 * Makes a state machine that keeps its data in files. A Raft replica gives `build` its own files, which checkpoints commit
 * together with the state. Elsewhere, as under PBFT or in the explorer, the files are in memory, in a field of the state.
 * `build` is called for each volume, so its variables may cache that volume's content.
 */
export const withFiles = <State extends object, Command, Answer, Query = never, Result = never>(
  build: (volume: Volume) => MachineOnVolume<State, Command, Answer, Query, Result>,
): StateMachine<State, Command, Answer, Query, Result> => {
  const built = new WeakMap<FilesInMemory, ReturnType<typeof build>>();
  const on = (files: FilesInMemory): ReturnType<typeof build> => {
    if (!built.has(files)) built.set(files, build(volumeIn(files)));
    return built.get(files)!;
  };
  const of = (state: State): ReturnType<typeof build> => on(filesOf(state));
  // An instance without files, which supplies the members that read none, such as `hash`.
  const sample = on(noFiles());
  checkMachine("withFiles", sample, true);
  const { parts, polling, policy, enable, afterRestore, passTime } = sample;
  /** Makes a change, then runs `proceed` to the end and `maintain` once. A host without files calls neither of them. */
  const finished = <T>(state: State, change: (machine: ReturnType<typeof build>) => T): T => {
    const machine = of(state);
    const answer = change(machine);
    while (machine.proceed?.(state, newMeter()));
    machine.maintain?.(state);
    return answer;
  };
  const inMemory = wrappedMachine(sample, {
    init() {
      const files = noFiles();
      // The state gains a field, which a constant must not.
      return holding(copyInitial(initialStateOf(on(files))), files);
    },
    apply: (state, command, turn) => finished(state, (machine) => machine.apply(state, command, turn)),
    query: (state, query) => of(state).query(state, query),
    slicing: slicingInMemory((state) => of(state).slicing),
    ...(parts && {
      parts: {
        part: (view, query, cursor) => of(view).parts!.part(view, query, cursor),
        join: (all) => parts.join(all),
      },
    }),
    ...(polling && {
      polling: { ...polling, changesSince: (state, position) => of(state).polling!.changesSince(state, position) },
    }),
    ...(enable && { enable: (state, feature) => of(state).enable!(state, feature) }),
    ...(afterRestore && { afterRestore: (state, floor) => finished(state, (own) => own.afterRestore!(state, floor)) }),
    ...(passTime && { passTime: (state, timeMs) => finished(state, (own) => own.passTime!(state, timeMs)) }),
    ...(policy && {
      policy: {
        propose: (replica) => policy.propose(replica),
        adopt: (state, value, timeMs) => of(state).policy!.adopt(state, value, timeMs),
      },
    }),
  });
  // `onVolume` is not enumerable, so a copy such as `{ ...machine, apply }` doesn't have it. Otherwise a replica would
  // run the result of `onVolume`, and ignore the members that the copy has replaced.
  return Object.defineProperty(inMemory, "onVolume", { value: build });
};
