import type { Module, Port } from "../../../../model/index.ts";

/** Transactions that receive a timestamp at commit. */
export interface Commits extends Port {
  readonly requests: {
    /** The transaction has finished its work and takes its timestamp now. */
    readonly commit: (transaction: string) => void;
  };
  readonly indications: {
    /** After this indication, a dependent transaction may start. The timestamp is a time of day in milliseconds. */
    readonly committed: (transaction: string, timestamp: number) => void;
  };
}

/** An interval that contains the true time if the clock is off by at most `uncertaintyMs`. */
export interface TimeInterval {
  readonly earliest: number;
  readonly latest: number;
}

/** The rule for how long to delay the announcement of a commit. */
export interface CommitWaitRules {
  /** Remaining milliseconds. The commit may be announced at 0 or less. */
  waitMs(timestamp: number, now: TimeInterval): number;
}

/** Clock resolution in milliseconds: a reading has passed only once the clock exceeds it by this much. */
const resolutionMs = 0.001;

/** Wait until the timestamp has certainly passed on every clock. */
const commitWaitRules: CommitWaitRules = {
  waitMs: (timestamp, { earliest }) => (earliest > timestamp ? 0 : timestamp - earliest + resolutionMs),
};

/** Options for commit wait. */
export interface CommitWaitOptions {
  /** ε: half the width of the interval, milliseconds. */
  readonly uncertaintyMs: number;
  readonly rules?: Partial<CommitWaitRules>;
}

/**
 * Commit timestamps that agree with the externally visible order (EC1): a transaction takes the latest possible current
 * time as its timestamp, and is announced only once that time has certainly passed. The wait covers the whole interval,
 * 2ε. Waiting for ε isn't enough, and neither is an ε that understates the clock error.
 *
 * Source: Corbett and others 2012, Spanner: Google's Globally-Distributed Database, sections 3 and 4.1.2.
 */
export const commitWait = ({
  uncertaintyMs,
  rules: { waitMs = commitWaitRules.waitMs } = {},
}: CommitWaitOptions): Module<{
  provides: Commits;
  uses: Record<never, never>;
  state: { waiting: Map<string, number> };
  timers: { release: [transaction: string] };
}> => {
  const interval = (wall: number): TimeInterval => ({ earliest: wall - uncertaintyMs, latest: wall + uncertaintyMs });
  return {
    name: "commit wait",
    source: "Corbett and others 2012, 4.1.2",
    init: () => ({ waiting: new Map() }),
    upon: {
      request: {
        commit(s, io, transaction) {
          const now = interval(io.clock("wall"));
          s.waiting.set(transaction, now.latest);
          io.timers.release.set(Math.max(0, waitMs(now.latest, now)), transaction);
        },
      },
      timer: {
        release(s, io, transaction) {
          const timestamp = s.waiting.get(transaction)!;
          // Check the clock, not only the timer: the clock may have been set meanwhile.
          const leftMs = waitMs(timestamp, interval(io.clock("wall")));
          if (leftMs > 0) return io.timers.release.set(leftMs, transaction);
          s.waiting.delete(transaction);
          io.up.committed(transaction, timestamp);
        },
      },
    },
  };
};
