import { declaredFaults } from "../faults/declared-faults.ts";
import type { Prepared } from "../scenario/prepare.ts";
import type { Tally } from "./tally.ts";

/** Faults of messages: where none is sent they cannot occur. */
const ofMessages: ReadonlySet<string> = new Set([
  "loss",
  "duplicate",
  "forgery",
  "severed",
  "queue full",
  "partition cut",
]);
const ofWrites: ReadonlySet<string> = new Set(["unsynced write lost", "step torn apart", "failed write"]);

/** Follow from other faults: where every order is tried and they did not come, they cannot. */
const consequences: ReadonlySet<string> = new Set(["recovery", "partition cut", ...ofWrites]);

/** Where every order is tried, what only makes messages, processes or disks late is among the orders. */
const isLateness = (fault: string): boolean => /partition$|^pause$|^slow|^traitor /.test(fault);

/** Faults that the model allows, that had their chance, and that occurred in no run so far. */
export const untriedFaults = (prepared: Prepared, tally: Tally, exhaustive: boolean): readonly string[] =>
  declaredFaults(prepared).filter((fault) => {
    if (tally.struck.has(fault)) return false;
    // Of all that a traitor may say one is nothing: so a process that stops was tried.
    if (exhaustive && fault === "crash" && prepared.model.nodes === "byzantine") return false;
    if (exhaustive) return !isLateness(fault) && !consequences.has(fault);
    if (ofWrites.has(fault)) return tally.writes.some((count) => count > 0);
    return tally.deliveries > 0 || !ofMessages.has(fault);
  });
