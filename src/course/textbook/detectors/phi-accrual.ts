import { type Links, type Module, type NodeId, type Port, perNode } from "../../../model/index.ts";
import { peersOf } from "../peers.ts";
import type { EventuallyPerfectFailureDetector } from "./failure-detector.ts";
import { phiOfDeviations } from "./normal-tail.ts";

/** An accrual failure detector reports a level of suspicion. Each user compares it with its own threshold. */
export interface AccrualFailureDetector extends Port {
  readonly requests: Record<never, never>;
  readonly indications: {
    /**
     * The estimated probability that a heartbeat arrives this late is 10^−φ. `lastMs` is when the last heartbeat
     * arrived.
     */
    readonly level: (node: NodeId, phi: number, lastMs: number) => void;
  };
}

/** The rules that known bugs change. */
export interface PhiAccrualRules {
  /** By how much the next heartbeat is overdue: negative while it is not due yet. */
  readonly overdueMs: (silenceMs: number, meanMs: number) => number;
  /**
   * The initial window of heartbeat intervals. It must hold an estimate, since a process may crash before its first
   * heartbeat.
   */
  readonly firstWindow: (intervalMs: number) => readonly number[];
}

const phiAccrualRules: PhiAccrualRules = {
  overdueMs: (silenceMs, meanMs) => silenceMs - meanMs,
  firstWindow: (intervalMs) => [intervalMs],
};

/** Options of the φ-accrual detector. */
export interface PhiAccrualOptions {
  /** Milliseconds between two heartbeats. Levels are reported twice as often. */
  readonly intervalMs?: number;
  /** Number of recent intervals from which mean and deviation are estimated. */
  readonly window?: number;
  /** Lower limit of the standard deviation, above 0. Without one, regular heartbeats would make any delay look fatal. */
  readonly deviationMsMin?: number;
  readonly rules?: Partial<PhiAccrualRules>;
}

const meanOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;

/**
 * Fits a normal distribution to the intervals between recent heartbeats, and reports how unlikely the present silence is.
 *
 * Source: Hayashibara, Défago, Yared, Katayama 2004, The φ Accrual Failure Detector.
 */
export const phiAccrual = ({
  intervalMs = 40,
  window = 10,
  deviationMsMin = 5,
  rules,
}: PhiAccrualOptions = {}): Module<{
  provides: AccrualFailureDetector;
  uses: { links: Links<{ readonly kind: "heartbeat" }> };
  state: { lastMs: number[]; intervals: (readonly number[])[] };
  timers: { heartbeat: []; sample: [] };
}> => {
  const { overdueMs, firstWindow } = { ...phiAccrualRules, ...rules };
  const phiOf = (silenceMs: number, intervals: readonly number[]): number => {
    if (intervals.length === 0) return 0;
    const meanMs = meanOf(intervals);
    const deviationMs = Math.sqrt(meanOf(intervals.map((ms) => (ms - meanMs) * (ms - meanMs))));
    return phiOfDeviations(overdueMs(silenceMs, meanMs) / Math.max(deviationMs, deviationMsMin));
  };
  return {
    name: "φ-accrual failure detector",
    source: "Hayashibara, Défago, Yared, Katayama 2004",
    init: ({ nodes }) => ({ lastMs: [], intervals: perNode(nodes, () => firstWindow(intervalMs)) }),
    start(s, io) {
      s.lastMs = perNode(io.nodes, () => io.clock("monotonic"));
      io.timers.heartbeat.set(intervalMs);
      io.timers.sample.set(intervalMs / 2);
    },
    upon: {
      request: {},
      links: {
        deliver(s, io, from) {
          const nowMs = io.clock("monotonic");
          s.intervals[from] = [...s.intervals[from]!, nowMs - s.lastMs[from]!].slice(-window);
          s.lastMs[from] = nowMs;
        },
      },
      timer: {
        heartbeat(_s, io) {
          for (const peer of peersOf(io)) io.links.send(peer, { kind: "heartbeat" });
          io.timers.heartbeat.set(intervalMs);
        },
        sample(s, io) {
          for (const peer of peersOf(io)) {
            const lastMs = s.lastMs[peer]!;
            io.up.level(peer, phiOf(io.clock("monotonic") - lastMs, s.intervals[peer]!), lastMs);
          }
          io.timers.sample.set(intervalMs / 2);
        },
      },
    },
  };
};

/** One user's reading of an accrual detector: a process is suspected while its level is at least `threshold`. */
export const suspicionThreshold = (
  threshold: number,
): Module<{
  provides: EventuallyPerfectFailureDetector;
  uses: { accrual: AccrualFailureDetector };
  state: { suspected: boolean[] };
}> => ({
  name: "suspicion threshold",
  source: "Hayashibara, Défago, Yared, Katayama 2004",
  init: ({ nodes }) => ({ suspected: perNode(nodes, () => false) }),
  joined(s, io) {
    for (const node of io.nodes) if (s.suspected[node]) io.up.suspect(node);
  },
  upon: {
    request: {},
    accrual: {
      level(s, io, node, phi) {
        const isSuspected = phi >= threshold;
        if (isSuspected === s.suspected[node]) return;
        s.suspected[node] = isSuspected;
        if (isSuspected) io.up.suspect(node);
        else io.up.restore(node);
      },
    },
  },
});
