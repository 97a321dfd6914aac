// Preloaded into a replica to measure event loop stalls (Linux only). A 5 ms timer records how late it fires. The main
// thread's CPU time during the stall separates the replica's own work from waiting for a core.
import { readFileSync, writeFileSync } from "node:fs";
import { PerformanceObserver } from "node:perf_hooks";

const file = process.env["QUORATE_LOOP_WATCH"];
const stepMs = 5;
const writtenMs = 500;

/** The CPU time that the main thread has used. */
const ownMs = (): number =>
  Number(readFileSync(`/proc/${process.pid}/task/${process.pid}/schedstat`, "utf8").split(" ")[0]) / 1e6;

/** The interval of a stall or a garbage collection, in milliseconds. */
interface Span {
  readonly from: number;
  readonly to: number;
}

if (file !== undefined) {
  const collections: Span[] = [];
  // GC entries arrive after the stall that contained them, so they are matched with stalls later.
  new PerformanceObserver((list) => {
    for (const { startTime, duration } of list.getEntries())
      collections.push({ from: startTime, to: startTime + duration });
  }).observe({ entryTypes: ["gc"] });
  const longStalls: (Span & { readonly ownMs: number })[] = [];
  const collectedIn = ({ from, to }: Span): number =>
    collections.reduce((sum, one) => sum + Math.max(0, Math.min(to, one.to) - Math.max(from, one.from)), 0);
  let due = performance.now() + stepMs;
  let own = ownMs();
  let heldMsMax = 0;
  let ownMsMax = 0;
  const sample = (): void => {
    const now = performance.now();
    const used = ownMs();
    const held = now - due;
    if (held > stepMs) {
      heldMsMax = Math.max(heldMsMax, held);
      const ownHeld = Math.min(held, used - own);
      ownMsMax = Math.max(ownMsMax, ownHeld);
      if (ownHeld > 20) longStalls.push({ from: due - stepMs, to: now, ownMs: ownHeld });
    }
    own = used;
    due = now + stepMs;
    setTimeout(sample, stepMs).unref();
  };
  setTimeout(sample, stepMs).unref();
  setInterval(() => {
    const longest = longStalls.toSorted((one, other) => other.ownMs - one.ownMs)[0];
    const ownCollectingMs = longest === undefined ? 0 : collectedIn(longest);
    const over20Collecting = longStalls.filter((stall) => collectedIn(stall) > stall.ownMs / 2).length;
    writeFileSync(
      file,
      JSON.stringify({ heldMsMax, ownMsMax, ownCollectingMs, over20: longStalls.length, over20Collecting }),
    );
  }, writtenMs).unref();
}
