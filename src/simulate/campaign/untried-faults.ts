import { declaredFaults } from "../faults/declared-faults.ts";
import type { Prepared } from "../scenario/prepare.ts";
import type { CampaignTotals } from "./campaign-totals.ts";

/** Faults that cannot occur unless a message is sent. */
const messageFaults: ReadonlySet<string> = new Set([
  "loss",
  "duplicate",
  "forgery",
  "severed",
  "queue full",
  "partition cut",
]);
const writeFaults: ReadonlySet<string> = new Set(["unsynced write lost", "step torn apart", "failed write"]);

/** Faults that only result from other faults. If an exhaustive search did not produce them, they are impossible. */
const consequences: ReadonlySet<string> = new Set(["recovery", "partition cut", ...writeFaults]);

/**
 * Faults that an exhaustive search covers without injecting them, since it tries every delay and every Byzantine
 * message.
 */
const isCoveredImplicitly = (fault: string): boolean => /partition$|^pause$|^slow|^traitor /.test(fault);

/** The declared faults that could have occurred but have not in any run so far. */
export const untriedFaults = (prepared: Prepared, totals: CampaignTotals, exhaustive: boolean): readonly string[] =>
  declaredFaults(prepared).filter((fault) => {
    if (totals.faultCounts.has(fault)) return false;
    // A Byzantine process may stay silent, which covers a crash.
    if (exhaustive && fault === "crash" && prepared.model.nodes === "byzantine") return false;
    if (exhaustive) return !isCoveredImplicitly(fault) && !consequences.has(fault);
    if (writeFaults.has(fault)) return totals.writes.some((count) => count > 0);
    return totals.deliveries > 0 || !messageFaults.has(fault);
  });
