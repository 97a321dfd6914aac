import { expect, it } from "vitest";
import type { Entry } from "../entry.ts";
import { onCommitted } from "./commands.ts";
import { onLeadership } from "./leadership.ts";
import { type ReplicaIO, replicaRules, type Settings } from "./replica-options.ts";
import { newReplica } from "./replica-state.ts";
import { countTime } from "./service-time.ts";

/** A replica whose entries are committed at once. */
const replica = () => {
  const s = newReplica();
  const ignore = () => undefined;
  const delaysMs: number[] = [];
  const loggedMs: number[] = [];
  const commit = (entry: Entry): void => {
    loggedMs.push(entry.timeMs);
    onCommitted(s, io, s.commit + 1, s.term, entry);
  };
  const io = {
    self: 0,
    random: () => 0,
    clock: () => 0,
    timers: { count: { set: (ms: number) => delaysMs.push(ms), cancel: ignore } },
    machine: { apply: ignore },
    log: { propose: (_id: number, entry: Entry) => commit(entry) },
  } as unknown as ReplicaIO;
  const settings = { countMs: 100, passMs: 15_000, rules: replicaRules } as Settings;
  const lead = (termMs: number, afterTick?: () => unknown): void => {
    onLeadership(s, io, settings, "leader", s.term + 1, 0);
    for (let ms = delaysMs.pop()!; ms <= termMs; ms += delaysMs.pop()!) {
      countTime(s, io, settings);
      afterTick?.();
    }
    onLeadership(s, io, settings, "follower", s.term + 1, 1);
  };
  return { s, commit, lead, loggedMs };
};

it("if a leader is re-elected, elapsed time that it never logged does not count against leases", () => {
  const { s, commit, lead } = replica();
  lead(10_000);
  commit({ kind: "pass", timeMs: 200 });
  s.dueMs = 900;
  lead(20);
  expect(s.committedMs).toBe(220);
});

it.each([30, 90, 400, 900, 5_000])(
  "lease time advances, but never faster than real time, if the leader changes every %i ms",
  (termMs) => {
    for (const [dueMs, share] of [
      [5_000, 0.7],
      [50_000, 0.5],
      [1e9, 0.5],
    ] as const) {
      const { s, lead } = replica();
      s.dueMs = dueMs;
      for (let term = 0; term < 10; term++) lead(termMs);
      expect(s.committedMs).toBeGreaterThanOrEqual(share * 10 * termMs);
      expect(s.committedMs).toBeLessThanOrEqual(10 * termMs);
    }
  },
);

it.each([5_000, 5_100, 5_200, 5_300])("a leader logs the time as soon as it reaches a deadline (%i ms)", (dueMs) => {
  const { s, lead } = replica();
  s.dueMs = 1e9;
  lead(dueMs);
  const reachedMs = s.timeMs;
  const again = replica();
  again.s.dueMs = reachedMs;
  again.lead(dueMs);
  expect(again.s.committedMs).toBe(reachedMs);
});

it("with a lease of an hour, an idle leader logs the time four times a minute, until the lease ends", () => {
  const { s, lead, loggedMs } = replica();
  s.dueMs = 3_600_000;
  lead(3_600_100);
  expect(loggedMs.filter((ms) => ms > 60_000 && ms <= 3_600_000).length).toBeLessThanOrEqual(4 * 59 + 1);
  expect(loggedMs.find((ms) => ms >= 3_600_000)).toBeLessThan(3_600_100);
});

it("with a lease of 30 s that is renewed every 10 s, a leader logs at most 24 entries a minute", () => {
  const { s, commit, lead, loggedMs } = replica();
  const renew = (): void => {
    commit({ kind: "execute", timeMs: s.timeMs, runs: [] });
    s.dueMs = s.timeMs + 30_000;
  };
  renew();
  lead(130_000, () => s.timeMs - s.executedMs >= 10_000 && renew());
  expect(loggedMs.filter((ms) => ms > 60_000 && ms <= 120_000)).toHaveLength(24);
});

it.each([
  [5_000, 500],
  [30_000, 3_000],
  [600_000, 15_000],
])("a change of leader delays a lease of %i ms by at most %i ms, however late it was granted", (ttlMs, lostMs) => {
  const { s, commit, lead, loggedMs } = replica();
  commit({ kind: "execute", timeMs: 1e7, runs: [] });
  s.dueMs = 1e7 + ttlMs;
  lead(ttlMs);
  expect(Math.max(...loggedMs.slice(1).map((ms, at) => ms - loggedMs[at]!))).toBe(lostMs);
});
