import { type StateMachine, withFiles } from "../../../src/service/replication/index.ts";

/** Replaces all blobs. */
export interface Fill {
  readonly count: number;
  readonly bytes: number;
  readonly byte: number;
}

interface Blobs {
  files: readonly (readonly [file: number, length: number])[];
}

/** A state machine that makes large files cheaply: one for each blob. `onSlice` is called for each portable chunk. */
export const blobsMachine = (onSlice: () => void): StateMachine<Blobs, Fill, null, null, number> =>
  withFiles<Blobs, Fill, null, null, number>((volume) => {
    const add = (state: Blobs, bytes: Uint8Array): Blobs => {
      const file = volume.create();
      volume.append(file, bytes);
      state.files = [...state.files, [file, bytes.length]];
      return state;
    };
    const view = ({ files }: Blobs): Blobs => ({ files });
    return {
      name: "blobs",
      version: 1,
      init: () => ({ files: [] }),
      apply(state, { count, bytes, byte }) {
        for (const [file] of state.files) volume.remove(file);
        state.files = [];
        for (let made = 0; made < count; made++) add(state, new Uint8Array(bytes).fill(byte));
        return null;
      },
      query: ({ files }) => files.length,
      hash: ({ files }) => files.length,
      slicing: {
        view,
        slice({ files }, cursor) {
          onSlice();
          const at = Number(cursor);
          const [file, length] = files[at]!;
          return { chunk: volume.read(file, 0, length), next: at + 1 < files.length ? `${at + 1}` : null };
        },
        restore: (state, chunk) => add(state, chunk as Uint8Array),
      },
      checkpointing: {
        view,
        slice: (state) => ({ chunk: state, next: null }),
        restore: (_, chunk) => view(chunk as Blobs),
      },
    };
  });
