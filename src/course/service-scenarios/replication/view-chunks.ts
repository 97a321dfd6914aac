import { clone } from "../../../model/index.ts";
import { type Slice, type Slicing, synchronous } from "../../../service/replication/state-machine.ts";

const slicesMax = 100_000;

/** Copies of all chunks of a view. */
export const chunksOfView = <State>(slicing: Slicing<State>, view: State): readonly unknown[] => {
  const chunks: unknown[] = [];
  let cursor: string | null = null;
  do {
    if (chunks.length === slicesMax) throw new Error(`a snapshot has more than ${slicesMax} slices`);
    const { chunk, next }: Slice = synchronous("slicing.slice", slicing.slice(view, cursor));
    chunks.push(clone(chunk));
    cursor = next;
  } while (cursor !== null);
  return chunks;
};
