import { expect, it } from "vitest";
import type { Entry } from "../entry.ts";
import { onCommitted } from "./commands.ts";
import { onLeadership } from "./leadership.ts";
import type { ReplicaIO, Settings } from "./replica-options.ts";
import { newReplica } from "./replica-state.ts";
import { countTime } from "./service-time.ts";

/** A replica whose entries are committed at once. */
const replica = () => {
  const s = newReplica();
  const ignore = () => undefined;
  const delaysMs: number[] = [];
  const commit = (entry: Entry): void => onCommitted(s, io, s.commit + 1, s.term, entry);
  const io = {
    self: 0,
    timers: { count: { set: (ms: number) => delaysMs.push(ms), cancel: ignore } },
    machine: { apply: ignore },
    log: { propose: (_id: number, entry: Entry) => commit(entry) },
  } as unknown as ReplicaIO;
  const settings = { countMs: 100, passMs: 15_000 } as Settings;
  const lead = (termMs: number): void => {
    onLeadership(s, io, settings, "leader", s.term + 1, 0);
    for (let ms = delaysMs.pop()!; ms <= termMs; ms += delaysMs.pop()!) countTime(s, io, settings);
    onLeadership(s, io, settings, "follower", s.term + 1, 1);
  };
  return { s, commit, lead };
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
    const { s, lead } = replica();
    s.dueMs = 1e9;
    for (let term = 0; term < 10; term++) lead(termMs);
    expect(s.committedMs).toBeGreaterThan(7 * termMs);
    expect(s.committedMs).toBeLessThanOrEqual(10 * termMs);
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
