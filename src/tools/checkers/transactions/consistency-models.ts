/**
 * Transaction anomalies, and the consistency models that forbid them. Cycles are classified as in Adya (1999, chapters
 * 3 and 4), over three kinds of dependency: ww (a write overwrites a write), wr (a read observes a write) and rw (a
 * write overwrites the version that a read observed). The non-cycle anomalies follow Kingsbury and Alvaro (2020,
 * section 4).
 */

/** The class of a dependency cycle, determined by its wr edges and by the number and position of its rw edges. */
export type CycleKind = "G0" | "G1c" | "G-single" | "G-nonadjacent" | "G2-item";

/**
 * The suffix of a cycle's name. It says whether the cycle includes session-order edges, real-time edges, or neither.
 */
export type CycleVariant = "" | "-process" | "-realtime";

/** An anomaly that is detected without a cycle search. */
export type PlainAnomalyKind =
  | "duplicate-elements"
  | "unexpected-element"
  | "cyclic-versions"
  | "G1a"
  | "G1b"
  | "dirty-update"
  | "incompatible-order"
  | "internal"
  | "own-write"
  | "fractured-read"
  | "lost-update";

/** Any anomaly that the checkers detect. */
export type AnomalyKind = PlainAnomalyKind | `${CycleKind}${CycleVariant}`;

/** The supported models, weakest first in each family. Without predicate reads, repeatable read equals serializable. */
export const consistencyModels = [
  "read-uncommitted",
  "read-committed",
  "read-atomic",
  "consistent-view",
  "snapshot-isolation",
  "repeatable-read",
  "serializable",
  "strong-session-read-uncommitted",
  "strong-session-read-committed",
  "strong-session-snapshot-isolation",
  "strong-session-serializable",
  "strong-read-uncommitted",
  "strong-read-committed",
  "strong-snapshot-isolation",
  "strict-serializable",
] as const;

/** A consistency model of transactions. */
export type ConsistencyModel = (typeof consistencyModels)[number];

/** The cycle classes, most severe first. A model that forbids one class also forbids all classes listed before it. */
export const cycleKinds: readonly CycleKind[] = ["G0", "G1c", "G-single", "G-nonadjacent", "G2-item"];

/** An isolation level forbids the first `cycles` entries of `cycleKinds`, and the anomalies in `plain`. */
interface Level {
  readonly cycles: number;
  readonly plain: readonly PlainAnomalyKind[];
}

// Adya's level PL-1. It requires a total order of each key's writes, which cannot exist if a read shows a write twice
// or shows a value that was never written. At every level, a transaction reads its own latest write.
const readUncommitted: Level = {
  cycles: 1,
  plain: ["duplicate-elements", "unexpected-element", "cyclic-versions", "own-write"],
};
// Adya's PL-2. If two reads have incompatible orders, one of them must have observed uncommitted state.
const readCommitted: Level = {
  cycles: 2,
  plain: [...readUncommitted.plain, "G1a", "G1b", "dirty-update", "incompatible-order"],
};
// Read atomic (Bailis et al. 2014), extended with internal consistency (INT in Cerone et al. 2015).
const readAtomic: Level = { cycles: 2, plain: [...readCommitted.plain, "internal", "fractured-read"] };
// Adya's PL-2+.
const consistentView: Level = { cycles: 3, plain: [...readAtomic.plain, "lost-update"] };
// Allows only cycles with two adjacent rw edges (Cerone and Gotsman 2018, theorem 9).
const snapshotIsolation: Level = { cycles: 4, plain: consistentView.plain };
// Adya's PL-2.99 and PL-3.
const serializable: Level = { cycles: 5, plain: consistentView.plain };

const levels: { readonly [Model in ConsistencyModel]: readonly [Level, readonly CycleVariant[]] } = {
  "read-uncommitted": [readUncommitted, [""]],
  "read-committed": [readCommitted, [""]],
  "read-atomic": [readAtomic, [""]],
  "consistent-view": [consistentView, [""]],
  "snapshot-isolation": [snapshotIsolation, [""]],
  "repeatable-read": [serializable, [""]],
  serializable: [serializable, [""]],
  "strong-session-read-uncommitted": [readUncommitted, ["", "-process"]],
  "strong-session-read-committed": [readCommitted, ["", "-process"]],
  "strong-session-snapshot-isolation": [snapshotIsolation, ["", "-process"]],
  "strong-session-serializable": [serializable, ["", "-process"]],
  "strong-read-uncommitted": [readUncommitted, ["", "-process", "-realtime"]],
  "strong-read-committed": [readCommitted, ["", "-process", "-realtime"]],
  "strong-snapshot-isolation": [snapshotIsolation, ["", "-process", "-realtime"]],
  "strict-serializable": [serializable, ["", "-process", "-realtime"]],
};

/**
 * The name suffixes of the cycles that a model forbids: "" always, "-process" if the model respects session order, and
 * "-realtime" if it respects real time.
 */
export const variantsOf = (model: ConsistencyModel): readonly CycleVariant[] => levels[model][1];

/** The cycle classes that a model forbids, without the suffixes from `variantsOf`. */
export const cyclesForbiddenBy = (model: ConsistencyModel): readonly CycleKind[] =>
  cycleKinds.slice(0, levels[model][0].cycles);

/** Every anomaly that a model forbids. */
export const anomaliesForbiddenBy = (model: ConsistencyModel): ReadonlySet<AnomalyKind> => {
  const [{ plain }, variants] = levels[model];
  const cycles = cyclesForbiddenBy(model).flatMap((kind) => variants.map((variant) => `${kind}${variant}` as const));
  return new Set<AnomalyKind>([...plain, ...cycles]);
};

/**
 * Whether a model forbids aborted reads (G1a). If so, an indeterminate transaction must have committed if one of its
 * writes was read.
 */
export const forbidsAbortedReads = (model: ConsistencyModel): boolean => levels[model][0].plain.includes("G1a");

/** The models that forbid at least one of these anomalies. */
export const modelsRuledOutBy = (anomalies: Iterable<AnomalyKind>): readonly ConsistencyModel[] => {
  const found = [...anomalies];
  return consistencyModels.filter((model) => {
    const forbidden = anomaliesForbiddenBy(model);
    return found.some((kind) => forbidden.has(kind));
  });
};
