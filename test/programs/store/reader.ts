// A client that reads all the time, and expects an answer unless a restart, or a fault other than a full disk, is recent.
import assert from "node:assert";
import { setTimeout as sleep } from "node:timers/promises";
import type { KeyValueClient } from "../../../src/entries/client.ts";
import type { Simulator } from "../../../src/entries/programs.ts";
import { watchForBlocked } from "./blocked-replicas.ts";
import { nativeAccess, type Registers } from "./registers.ts";

/** Time to notice a dead connection, and to elect a leader. */
const graceMs = 10_000;
const pollMs = 250;

const countBehind = async (kv: KeyValueClient): Promise<number> =>
  [...(await kv.connection.status()).values()].filter((report) => report?.behindForSpace).length;

export const keepReading = async (
  sim: Simulator,
  registers: Registers,
  kv: KeyValueClient,
  operator: { readonly restartedAtMs: number },
  forMs: number,
): Promise<void> => {
  let [disturbedAtMs, faultsOver] = [Number.NEGATIVE_INFINITY, 0];
  const countBlocked = watchForBlocked(sim);
  const fullHosts = (): string[] =>
    sim.faults().flatMap(({ kind, host, isOver }) => (kind === "fullDisks" && !isOver ? host : []));
  let blocked = 0;
  const look = (): void => {
    blocked = countBlocked(fullHosts());
    const others = sim.faults().filter(({ kind }) => kind !== "fullDisks");
    if (others.length > faultsOver) disturbedAtMs = performance.now();
    faultsOver = others.filter(({ isOver }) => isOver).length;
  };
  const looking = setInterval(look, pollMs);
  for (const untilMs = performance.now() + forMs; performance.now() < untilMs; await sleep(1_000)) {
    const fromMs = performance.now();
    const outcome = await registers.get(nativeAccess(kv));
    look();
    if (outcome.status === "fulfilled" || fromMs < Math.max(disturbedAtMs, operator.restartedAtMs) + graceMs) continue;
    const full = fullHosts();
    // A new leader serves no reads while no majority can store its entries.
    if (blocked + (await countBehind(kv)) >= 2) continue;
    const state = full.length === 0 ? "no fault is active" : `only disks are full (${full.sort().join(", ")})`;
    assert.fail(`a read fails while ${state}: ${outcome.reason.message}`);
  }
  clearInterval(looking);
};
