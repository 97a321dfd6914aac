import { setImmediate as nextIteration } from "node:timers/promises";
import { seeded } from "../../src/model/index.ts";
import type { Draw } from "../../src/tools/simulator/index.ts";
import { drawFrom } from "../../src/tools/simulator/scenario/workload.ts";
import { firstSeed, runsOf } from "../support/scale.ts";

const fuzzMs = Number(process.env["QUORATE_FUZZ_SECONDS"] ?? 0) * 1_000;

/** Runs `count` seeds, 50 times as many in the campaign, and further ones for QUORATE_FUZZ_SECONDS. */
export const fuzz = async (count: number, run: (draw: Draw) => Promise<void>): Promise<void> => {
  const until = performance.now() + fuzzMs;
  let seed = firstSeed;
  for (; seed < firstSeed + runsOf(count, 50 * count) || performance.now() < until; seed++) {
    try {
      await run(drawFrom(seeded(seed)));
    } catch (error) {
      (error as Error).message = `QUORATE_FIRST_SEED=${seed}: ${(error as Error).message}`;
      throw error;
    }
  }
  if (fuzzMs > 0) console.log(`The seeds from ${firstSeed} to ${seed - 1} have passed.`);
};

/** Sockets in memory need no time, only iterations of the event loop. */
export const iterations = async (count: number): Promise<void> => {
  for (let at = 0; at < count; at++) await nextIteration();
};

/** A text with codes from `from` to `to`. A long one repeats itself, because drawing is slow. */
export const drawText = (draw: Draw, length: number, from: number, to: number): string =>
  "".padEnd(
    length,
    String.fromCharCode(...Array.from({ length: Math.min(length, 23) }, () => draw.between("code", from, to))),
  );
