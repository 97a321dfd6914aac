import type { EventId, NodeId } from "../../../model/index.ts";
import { type AnyProperty, property } from "../../../tools/checkers/index.ts";

/** PHI1: suspicion accrues. It reads `level` of an accrual detector. */
export const monotoneInSilence = (id: string): AnyProperty =>
  property<Map<string, { readonly phi: number; readonly lastMs: number; readonly event: EventId }>>({
    id,
    name: "Monotone in silence",
    kind: "safety",
    text: "Between two heartbeats of a process, its level of suspicion never falls.",
    init: () => new Map(),
    on(levels, { name, node, args, event }, report) {
      if (name !== "level") return;
      const [peer, phi, lastMs] = args as [NodeId, number, number];
      const before = levels.get(`${node} ${peer}`);
      levels.set(`${node} ${peer}`, { phi, lastMs, event });
      if (before?.lastMs !== lastMs) return;
      report.premise();
      if (phi < before.phi)
        report.violated(
          `at process ${node}, φ of process ${peer} falls from ${before.phi.toFixed(2)} to ${phi.toFixed(2)} without a heartbeat`,
          before.event,
          event,
        );
    },
  });

/**
 * PHI2: compares the suspicions of two users of one detector. It reads `suspect(node, caller)` and `restore(node,
 * caller)`, and `higher` names the caller with the higher threshold.
 */
export const orderedThresholds = (id: string, higher: string): AnyProperty =>
  property<Set<string>>({
    id,
    name: "Ordered thresholds",
    kind: "safety",
    text: "The caller with the higher threshold suspects a process only if the other caller does.",
    init: () => new Set(),
    on(suspected, { kind, name, node, args, event }, report) {
      if (kind !== "indication") return;
      const [peer, caller] = args as [NodeId, string];
      const pair = `${node} ${peer}`;
      if (caller !== higher) {
        if (name === "suspect") suspected.add(pair);
        else suspected.delete(pair);
      } else if (name === "suspect") {
        report.premise();
        if (!suspected.has(pair))
          report.violated(`at process ${node}, only the ${higher} caller suspects process ${peer}`, event);
      }
    },
  });
