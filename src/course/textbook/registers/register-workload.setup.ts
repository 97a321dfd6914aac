import type { Call, Draw, Script } from "../../../tools/simulator/index.ts";

/** The call of a read. */
export const readCall = (afterMs: number): Call => ({ request: "read", args: [], afterMs, until: ["readReturn"] });

/** Writes each value once, so that a value read identifies its write. */
export const writeCall = (value: string, afterMs: number): Call => ({
  request: "write",
  args: [value],
  afterMs,
  until: ["writeReturn"],
});

/** Number of operations of the single writer and of each reader. */
export interface OneWriter {
  readonly n: number;
  readonly writes: number;
  readonly reads: number;
  readonly pauseMsMax?: number;
}

/** Process 0 writes and the others read, each one operation after the other. */
export const oneWriter =
  ({ n, writes, reads, pauseMsMax = 30 }: OneWriter) =>
  (draw: Draw): readonly Script[] =>
    Array.from({ length: n }, (_, node) => ({
      node,
      calls: Array.from({ length: node === 0 ? writes : reads }, (_one, at) => {
        const afterMs = draw.pause("pause", pauseMsMax + 1);
        return node === 0 ? writeCall(`v${at + 1}`, afterMs) : readCall(afterMs);
      }),
      resumes: true,
    }));

/** Every process performs random writes and reads. */
export const manyWriters =
  (n: number, operations: number, pauseMsMax = 15) =>
  (draw: Draw): readonly Script[] =>
    Array.from({ length: n }, (_, node) => ({
      node,
      calls: Array.from({ length: operations }, (_, at) => {
        const afterMs = draw.pause("pause", pauseMsMax + 1);
        return draw.chance("writes", 0.3) ? writeCall(`v${node}.${at + 1}`, afterMs) : readCall(afterMs);
      }),
      resumes: true,
    }));
