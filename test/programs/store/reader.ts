// A client that reads all the time, and expects an answer unless a restart, or a fault other than a full disk, is recent.
import assert from "node:assert";
import { setTimeout as sleep } from "node:timers/promises";
import type { KeyValueClient } from "../../../src/entries/client.ts";
import type { Simulator } from "../../../src/entries/programs.ts";
import { canStore, watchForBlocked } from "./blocked-replicas.ts";
import { founders } from "./layout.ts";
import { nativeAccess, type Registers } from "./registers.ts";

/** Time to notice a dead connection, and to elect a leader. */
const graceMs = 10_000;
const pollMs = 250;

/** A new leader serves no reads while no majority can store its entries. */
const lacksMajority = async (kv: KeyValueClient, blocked: readonly number[]): Promise<boolean> => {
  const reports = [...(await kv.connection.status()).values()].filter((report) => report !== null);
  const behind = reports.flatMap(({ member, behindForSpace }) => (behindForSpace ? member : []));
  const [latest] = reports.toSorted((one, other) => other.commit - one.commit);
  const configuration = latest?.configuration ?? { voters: founders, votersOutgoing: [], learners: [] };
  return !canStore(configuration, [...blocked, ...behind]);
};

export const keepReading = async (
  sim: Simulator,
  registers: Registers,
  kv: KeyValueClient,
  operator: { readonly restartedAtMs: number },
  forMs: number,
): Promise<void> => {
  let [disturbedAtMs, faultsOver] = [Number.NEGATIVE_INFINITY, 0];
  const listBlocked = watchForBlocked(sim);
  const fullHosts = (): string[] =>
    sim.faults().flatMap(({ kind, host, isOver }) => (kind === "fullDisks" && !isOver ? host : []));
  let blocked: readonly number[] = [];
  const look = (): void => {
    blocked = listBlocked(fullHosts());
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
    // Taken before the wait for the status, during which faults may begin and end.
    const full = fullHosts();
    if (await lacksMajority(kv, blocked)) continue;
    const state = full.length === 0 ? "no fault is active" : `only disks are full (${full.sort().join(", ")})`;
    assert.fail(`a read fails while ${state}: ${outcome.reason.message}`);
  }
  clearInterval(looking);
};
