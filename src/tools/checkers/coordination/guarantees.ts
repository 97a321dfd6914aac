/** The id of a guarantee. */
export type GuaranteeId = `WATCH${1 | 2 | 3 | 4 | 5}` | `LEASE${1 | 2 | 3}` | `LOCK${1 | 2 | 3}`;

/** The statement of each guarantee. */
export const guarantees: Readonly<Record<GuaranteeId, string>> = {
  WATCH1: "A watch delivers events in the order of their revisions",
  WATCH2: "A watch delivers no event twice",
  WATCH3: "A watch misses no change of its keys",
  WATCH4: "A watch never splits a revision",
  WATCH5: "A watch delivers only what was written to its keys",
  LEASE1: "A lease does not expire early",
  LEASE2: "A lease that has ended never comes back",
  LEASE3: "An abandoned lease expires",
  LOCK1: "No two clients hold a lock at the same time",
  LOCK2: "Each holder of a lock has a greater token than the one before",
  LOCK3: "No write is accepted after one with a greater token",
};

/** Records one checked case of a guarantee. `why` is called only for the first violation. */
export type RecordCase = (id: GuaranteeId, holds: boolean, why: () => string) => void;
