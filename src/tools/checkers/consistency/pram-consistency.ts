import { processText } from "../process-text.ts";
import {
  type CausalCulprit,
  type CausalLimits,
  checkCausalConsistency,
  type SerialView,
} from "./causal-consistency.ts";
import { type ReadWriteHistory, readsFrom } from "./reads-from.ts";

/** A counterexample to PRAM consistency. */
export interface PramCulprit extends CausalCulprit {
  /** The process whose reads have no legal order. */
  readonly process: number;
}

/** The verdict on one history; `holds` and `violated` are exact. */
export type PramVerdict =
  /** `views` has one entry per process. */
  | { readonly verdict: "holds"; readonly views: readonly SerialView[] }
  | { readonly verdict: "violated"; readonly culprit: PramCulprit }
  | { readonly verdict: "unknown"; readonly reason: string };

/**
 * Checks PRAM consistency (Lipton and Sandberg 1988). Each process must be able to order all writes and its own reads
 * so that the reads are legal and every process's program order is respected. Unlike causal memory, PRAM ignores what a
 * writer had read, so a process may see a reply before the question. For each process, the check drops the reads of all
 * other processes and tests the rest for causal consistency.
 *
 * Throws `HistoryError` if a value is written twice to a key, or equals the initial value.
 */
export const checkPramConsistency = (
  history: ReadWriteHistory,
  { initial = null, workMax = 500_000_000, bytesMax = 1 << 30, expired = () => false }: CausalLimits = {},
): PramVerdict => {
  const from = readsFrom(history, initial);
  const share = { initial, expired, bytesMax, workMax: Math.ceil(workMax / Math.max(1, from.sessions.length)) };
  let reason: string | undefined;
  const views: SerialView[] = [];
  for (const session of from.sessions) {
    const { process } = from.accesses[session[0]!]!.operation;
    const known = from.accesses.flatMap(({ operation, isRead }) =>
      isRead && operation.process !== process ? [] : [operation],
    );
    const result = checkCausalConsistency(known, share);
    if (result.verdict === "violated") {
      return { verdict: "violated", culprit: { process, ...result.culprit } };
    }
    if (result.verdict === "holds") views.push(...result.views.filter((view) => view.process === process));
    if (result.verdict === "unknown") reason ??= `in the view of ${processText(process)}: ${result.reason}`;
  }
  return reason === undefined ? { verdict: "holds", views } : { verdict: "unknown", reason };
};
