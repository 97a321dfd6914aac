import type { AnomalyKind, PlainAnomalyKind } from "./consistency-models.ts";

/** One edge of a dependency cycle. */
export interface DependencyStep {
  /** `from` and `to` are indices into the history; `to` depends on `from`. */
  readonly from: number;
  readonly to: number;
  readonly dependency: "ww" | "wr" | "rw" | "process" | "realtime";
  /** A one-sentence explanation of the dependency. */
  readonly sentence: string;
}

/** An anomaly and the transactions involved. */
export interface TransactionAnomaly {
  readonly kind: AnomalyKind;
  /** Indices into the history. For a cycle, they are in cycle order. */
  readonly transactions: readonly number[];
  /** For a cycle: its edges. The last one ends where the first begins. */
  readonly steps?: readonly DependencyStep[];
  readonly sentence: string;
}

/** Collects the anomalies that are not dependency cycles. It keeps only the first one of each kind. */
export class PlainAnomalies {
  readonly found: Map<PlainAnomalyKind, TransactionAnomaly> = new Map();

  add(kind: PlainAnomalyKind, transactions: readonly number[], sentence: () => string): void {
    if (this.found.has(kind)) return;
    this.found.set(kind, { kind, transactions: [...new Set(transactions)], sentence: sentence() });
  }
}
