import { type Bound, type Module, type Port, type SystemModel, stack } from "../../../model/index.ts";
import type { AnyProperty } from "../../../tools/checkers/index.ts";
import { type ExpectedCounterexample, integer, type Setup } from "../../../tools/simulator/index.ts";
import { watching } from "../detectors/watching.setup.ts";
import type { MutualExclusion } from "./mutual-exclusion.ts";
import { mutualExclusion, noStarvation } from "./properties.ts";

type Contention<T> = { readonly [name in "n" | "idle" | "entries" | "f"]: T };

/** None of these algorithms has a timeout, or tolerates a lost message. */
export const reliableAndAsynchronous: SystemModel = {
  network: "reliable",
  nodes: "crash-stop",
  timing: "asynchronous",
};

/** The parameters of every scenario of mutual exclusion. */
export const contentionParameters = (n = 3, idle = 0): Contention<ReturnType<typeof integer>> => ({
  n: integer("processes", n, 2, 21),
  idle: integer("processes, from p0 on, that never ask to enter", idle, 0, 20),
  entries: integer("entries of each other process", 2, 1, 10),
  f: integer("processes that may crash", 0, 0, 20),
});

interface Visits extends Port {
  readonly requests: { readonly acquire: () => void };
  readonly indications: { readonly enter: () => void; readonly exit: () => void };
}

/**
 * Releases the lock on a timer. If the release were a call in the workload, shrinking could remove it, and then even a
 * correct lock would starve the other processes.
 */
const criticalSection: Module<{
  provides: Visits;
  uses: { lock: MutualExclusion };
  state: Record<never, never>;
  timers: { done: [] };
}> = {
  name: "critical section",
  source: "Dijkstra 1965",
  init: () => ({}),
  upon: {
    request: { acquire: (_s, io) => io.lock.acquire() },
    lock: {
      enter(_s, io) {
        io.up.enter();
        io.timers.done.set({ from: 5, to: 25 });
      },
    },
    timer: {
      done(_s, io) {
        io.up.exit();
        io.lock.release();
      },
    },
  },
};

/** Processes that compete for the critical section. */
export const contention = (
  { n, idle, entries, f }: Contention<number>,
  lock: Bound<MutualExclusion>,
  ...more: readonly AnyProperty[]
): Setup => ({
  ...watching(n, stack(criticalSection, { lock })),
  workload: (draw) =>
    Array.from({ length: n - idle }, (_, at) => ({
      node: idle + at,
      calls: Array.from({ length: entries }, () => ({
        request: "acquire",
        args: [],
        afterMs: draw.pause("outside", 10),
        until: ["exit"],
      })),
    })),
  properties: [mutualExclusion("ME1"), noStarvation("ME2"), ...more],
  f,
  windowMs: 100,
  patienceMs: 2_000 * n * entries,
});

/** The weakness that all these algorithms share. */
export const oneCrashBlocks: ExpectedCounterexample = {
  change: "one process crashes, and others wait for it forever",
  parameters: { f: 1 },
  violates: "ME2",
};
